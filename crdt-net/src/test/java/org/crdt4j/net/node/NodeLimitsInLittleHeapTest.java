// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits of nodes in the manual hold in a JVM with 128 MB of heap, and reaching them takes little processor time. */
@Tag("long")
final class NodeLimitsInLittleHeapTest {

    private static final Duration PROCESSOR_TIME = Duration.ofSeconds(60);

    private interface Row {
        void run(HostilePeerContract nodes) throws Exception;
    }

    private static final List<Row> ROWS = List.of(
            HostilePeerContract::crowdOfStrangers_isKeptSmall_andLeavesRoomAgain,
            HostilePeerContract::moreThanEnoughPeers_areRefused,
            HostilePeerContract::messageAboveTheLimit_isCalledTooLarge_andCostsNoLink,
            HostilePeerContract::peerThatTakesNothing_isGivenUp,
            HostilePeerContract::peerThatAsksAndNeverListens_getsABoundedNumberOfAnswers,
            HostilePeerContract::unfinishedMessages_shareABudget_andGiveItBack,
            HostilePeerContract::inventedMembers_areRememberedAndDialedUpToABound);

    @Test
    void eachLimit_holdsCheaply() throws Exception {
        Process child = Jvm.of(NodeLimitsInLittleHeapTest.class)
                .options("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1")
                .process()
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.print(output);
            assertEquals(0, child.waitFor(), output);
        } finally {
            child.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        try {
            runRows();
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace(System.out);
            System.exit(1); // the threads of the nodes are still running
        }
    }

    private static void runRows() throws Exception {
        LiveNodes.beQuiet();
        for (Row row : ROWS) {
            HostilePeerContract nodes = new HostilePeersInMemoryTest();
            nodes.setUp();
            nodes.startAnHonestPair();
            row.run(nodes);
            nodes.honestPeersGoOn();
            nodes.everyThreadIsGone();
        }
        ConnectionFloodTest flood = new ConnectionFloodTest();
        flood.setUp();
        flood.fiveThousandConnections_costLittle_andAreCountedByReason();
        flood.everyThreadIsGone();

        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        Duration time = Duration.ofNanos(system.getProcessCpuTime());
        System.out.println("processor time: " + time);
        assertTrue(time.compareTo(PROCESSOR_TIME) <= 0, time::toString);
    }
}
