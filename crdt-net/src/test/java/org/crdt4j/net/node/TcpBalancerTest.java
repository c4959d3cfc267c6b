// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four nodes with real sockets and the standard intervals, whose only seed is a load balancer that first pairs them. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TcpBalancerTest {
    private static final int NODES = 4;

    private final TcpBalancer balancer = new TcpBalancer();
    private final List<GossipNode> nodes = new ArrayList<>();
    private final CompletableFuture<List<GossipNode>> started = new CompletableFuture<>();
    private volatile boolean isPairing = true;

    @TempDir
    Path directory;

    @AfterEach
    void closeAll() throws IOException {
        for (GossipNode node : nodes) {
            node.close();
            node.replica().close();
        }
        balancer.close();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void pairs_joinWithinTwoMinutes(boolean areRestored, boolean isSeedFromFunction) throws Exception {
        for (int number = 0; number < NODES; number++) {
            String seed = balancer.listen(targetsOf(number));
            GossipNode.Builder builder = LiveNodes.patient(open("pod" + number, areRestored))
                    .cluster("balanced")
                    .random(new Random(number));
            nodes.add((isSeedFromFunction ? builder.seedsFrom(() -> List.of(seed)) : builder.seeds(seed)).start());
        }
        started.complete(nodes);
        for (GossipNode node : nodes) {
            assertTrue(node.awaitData(LiveNodes.TIMEOUT));
            node.replica().counter("orders").increment();
        }
        Await.until("each pair has two orders", () -> allHave(2));

        isPairing = false;
        Await.until("the pairs have joined", () -> allHave(NODES));
    }

    private boolean allHave(int count) {
        return nodes.stream()
                .allMatch(node -> node.members().size() == count
                        && node.replica().counter("orders").value() == count);
    }

    private Supplier<PeerAddress> targetsOf(int client) {
        AtomicInteger turn = new AtomicInteger();
        int partner = client % 2 == 0 ? client + 1 : client - 1;
        return () -> started.join()
                .get(isPairing ? partner : turn.getAndIncrement() % NODES)
                .address();
    }

    private Replica open(String name, boolean isRestored) {
        if (!isRestored) {
            return Replica.builder(name).open();
        }
        try (Replica earlier = openStored(name)) {
            earlier.counter("starts").increment();
        }
        return openStored(name);
    }

    private Replica openStored(String name) {
        return Replica.builder(name)
                .storage(DurableStorage.open(directory.resolve(name)))
                .open();
    }
}
