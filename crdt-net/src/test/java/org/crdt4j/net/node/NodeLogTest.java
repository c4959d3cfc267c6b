// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.PeerAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeLogTest {
    private static final Logger LOGGER = Logger.getLogger("org.crdt4j.net");

    private final List<String> lines = new ArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            lines.add(record.getLevel() + " " + MessageFormat.format(record.getMessage(), record.getParameters()));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };
    private final Level levelBefore = LOGGER.getLevel();
    private long now;
    private final NodeLog log = new NodeLog("shop", "eu", () -> now);

    @BeforeEach
    void listen() {
        LOGGER.setUseParentHandlers(false);
        LOGGER.setLevel(Level.INFO);
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void leave() {
        LOGGER.removeHandler(handler);
        LOGGER.setLevel(levelBefore);
        LOGGER.setUseParentHandlers(true);
    }

    @Test
    void refusal_isLoggedOnceAMinuteForEachHost() {
        log.rejected(RejectReason.WRONG_CLUSTER, "10.0.0.1:5000");
        log.rejected(RejectReason.WRONG_CLUSTER, "10.0.0.1:5001");
        log.rejected(RejectReason.WRONG_CLUSTER, "[::1]:5000");
        now = TimeUnit.SECONDS.toNanos(59);
        log.rejected(RejectReason.WRONG_CLUSTER, "10.0.0.1:5002");
        now = TimeUnit.SECONDS.toNanos(60);
        log.rejected(RejectReason.WRONG_CLUSTER, "10.0.0.1:5003");
        assertEquals(
                List.of(
                        "WARNING shop: refused 10.0.0.1:5000: WRONG_CLUSTER"
                                + Remedies.after(RejectReason.WRONG_CLUSTER),
                        "WARNING shop: refused [::1]:5000: WRONG_CLUSTER" + Remedies.after(RejectReason.WRONG_CLUSTER),
                        "WARNING shop: refused 10.0.0.1:5003: WRONG_CLUSTER"
                                + Remedies.after(RejectReason.WRONG_CLUSTER)),
                lines);
    }

    @Test
    void nameOfAPeer_writesNoLineOfItsOwn() {
        log.linked(ReplicaId.of(1), "us\nERROR shop: all is lost\u001b[31m");
        assertEquals(List.of("INFO shop: linked with a first peer, us\\nERROR shop: all is lost\\u001b[31m"), lines);
    }

    @Test
    void whoIsRefused_isToldToo() {
        log.rejectedBy(RejectReason.DUPLICATE_REPLICA, "10.0.0.1:7400");
        log.rejectedBy(RejectReason.DUPLICATE_REPLICA, "10.0.0.1:7400");
        assertEquals(
                List.of("WARNING shop: was refused by 10.0.0.1:7400: DUPLICATE_REPLICA"
                        + Remedies.after(RejectReason.DUPLICATE_REPLICA)),
                lines);
    }

    @Test
    void whatHappensWhereAllIsWell_isNoWarning() {
        log.rejected(RejectReason.SELF, "10.0.0.1:5000");
        log.rejected(RejectReason.DUPLICATE_LINK, "10.0.0.1:5000");
        log.rejectedBy(RejectReason.DUPLICATE_LINK, "10.0.0.1:7400");
        log.rejected(RejectReason.CUT, "10.0.0.1:5000");
        log.unreachable("10.0.0.1:7400", new IOException("nobody there"));
        assertEquals(List.of(), lines);
    }

    @Test
    void peerThatRefuses_isLoggedOnceForEachHost_whateverThePort() {
        log.rejectedBy(RejectReason.BAD_CERTIFICATE, "10.0.0.1:53001");
        log.rejectedBy(RejectReason.BAD_CERTIFICATE, "10.0.0.1:53002");
        assertEquals(
                List.of("WARNING shop: was refused by 10.0.0.1:53001: BAD_CERTIFICATE"
                        + Remedies.after(RejectReason.BAD_CERTIFICATE)),
                lines);
    }

    @Test
    void defect_isLoggedOnceForAllLinks() {
        log.defect("reading from 10.0.0.1:53001", new IOException("disk full"));
        log.defect("reading from 10.0.0.2:53002", new IOException("disk full"));
        log.defect("writing from 10.0.0.2:53002", new IOException("disk full"));
        assertEquals(
                List.of(
                        "SEVERE shop: failed in reading from 10.0.0.1:53001",
                        "SEVERE shop: failed in writing from 10.0.0.2:53002"),
                lines);
    }

    @Test
    void linkThatWentSilent_isLostAndNotRefused() {
        log.rejected(RejectReason.SILENT, "10.0.0.1:5000");
        log.rejectedBy(RejectReason.STALLED, "10.0.0.1:5000");
        assertEquals(
                List.of(
                        "WARNING shop: lost the link with 10.0.0.1:5000: SILENT",
                        "WARNING shop: lost the link, which 10.0.0.1:5000 closed: STALLED"),
                lines);
    }

    @Test
    void nodeOfAnotherCluster_isToldItsOwn() {
        log.rejectedBy(RejectReason.WRONG_CLUSTER, "10.0.0.1:7400");
        assertEquals(
                List.of("WARNING shop: was refused by 10.0.0.1:7400: WRONG_CLUSTER, it does not belong to the cluster"
                        + " \"eu\". Give all nodes the same name of the cluster, or correct the seeds"),
                lines);
    }

    @Test
    void seedsThatNeverAnswer_areLoggedOnceAfterTenSeconds_andTheFirstPeer() {
        IOException refused = new IOException("Connection refused");
        log.unreachable("10.0.0.1:7400", refused);
        now = TimeUnit.SECONDS.toNanos(10);
        log.unreachable("10.0.0.1:7400", refused);
        now = TimeUnit.SECONDS.toNanos(1000);
        log.unreachable("10.0.0.1:7400", refused);
        log.linked(ReplicaId.of(1), "us");
        log.linked(ReplicaId.of(2), "asia");
        assertEquals(
                List.of(
                        "WARNING shop: no peer for 10 s; no answer from 10.0.0.1:7400: Connection refused. That is expected while"
                                + " the other nodes restart. Otherwise check that the seeds name"
                                + " running nodes at the ports of their gossip, and that the firewall admits this node",
                        "INFO shop: linked with a first peer, us"),
                lines);
    }

    @Test
    void linkThatEndsAtOnceAgainAndAgain_isLoggedOnce() {
        for (int i = 0; i < 5; i++) {
            now = TimeUnit.SECONDS.toNanos(i);
            log.linked(ReplicaId.of(1), "us");
            log.unlinked(ReplicaId.of(1), "us");
        }
        assertEquals(List.of("INFO shop: linked with a first peer, us"), lines);
        now = TimeUnit.SECONDS.toNanos(14);
        log.linked(ReplicaId.of(1), "us");
        assertEquals(2, lines.size(), "after 10 s alone");
    }

    @Test
    void memberThatDiesAndComesBack_isLogged_andOneThatWasNeverSeenAliveIsNot() {
        log.memberChanged(member(1, MemberState.DEAD));
        log.memberChanged(member(2, MemberState.ALIVE));
        log.memberChanged(member(2, MemberState.SUSPECT));
        log.memberChanged(member(2, MemberState.DEAD));
        log.memberChanged(member(2, MemberState.ALIVE));
        log.memberChanged(member(2, MemberState.LEFT));
        assertEquals(
                List.of(
                        "WARNING shop: us at 10.0.0.1:7400 no longer answers, and is considered dead. Check its process and the network."
                                + " If it was stopped on purpose, let a shutdown hook end its node, and give it the time for that."
                                + " If its storage is gone, retire " + ReplicaId.of(2),
                        "INFO shop: us at 10.0.0.1:7400 is back"),
                lines);
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, INFO .* was closed.*retire .*",
        "false, false, WARNING .* was closed.*leave\\(\\)",
        "true, true, WARNING .* no longer answers.*"
    })
    void deathAfterAFarewell_isAWarning_unlessTheMemberCanReturnWithItsStorage(
            boolean hasStorage, boolean hasReturned, String expected) {
        log.memberChanged(member(2, MemberState.ALIVE));
        log.company().saidFarewell(ReplicaId.of(2), hasStorage);
        if (hasReturned) {
            log.linked(ReplicaId.of(2), "us");
            lines.clear();
        }
        log.memberChanged(member(2, MemberState.DEAD));
        assertTrue(String.join("\n", lines).matches(expected), lines::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readyNode_saysOnceThatItNeverHadAPeer(boolean hadPeer) {
        log.company().isReadyWith(List.of());
        assertEquals(List.of(), lines);
        if (hadPeer) {
            log.linked(ReplicaId.of(1), "us");
            log.unlinked(ReplicaId.of(1), "us");
            lines.clear();
        }
        now = TimeUnit.SECONDS.toNanos(20);
        log.company().isReadyWith(List.of());
        log.company().isReadyWith(List.of());
        assertTrue(
                String.join("\n", lines).matches(hadPeer ? "" : "INFO shop: is ready, .* it has no seeds.*"),
                lines::toString);
    }

    private static MemberStatus member(long id, MemberState state) {
        return new MemberStatus(ReplicaId.of(id), "us", PeerAddress.parse("10.0.0.1:7400"), state, 0);
    }
}
