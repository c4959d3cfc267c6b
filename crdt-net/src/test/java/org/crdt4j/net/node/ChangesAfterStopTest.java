// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change that follows the beginning of {@code leave()} or {@code close()} reaches a peer, is refused, or is counted. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ChangesAfterStopTest {
    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();
    private final List<GossipNode> nodes = new ArrayList<>();
    private final TeardownClock teardownClock = new TeardownClock();
    private final Replica shop = Replica.builder("shop").open();
    private final GossipNode peer = start(builder(Replica.builder("peer").open()));

    @AfterEach
    void closeAll() {
        teardownClock.speedUp();
        nodes.forEach(node -> node.replica().close());
    }

    private GossipNode.Builder builder(Replica replica) {
        return LiveNodes.patient(replica).transport(transport).nanoTime(teardownClock);
    }

    private GossipNode start(GossipNode.Builder builder) {
        GossipNode node = builder.start();
        nodes.add(node);
        return node;
    }

    private GossipNode join(Replica replica) {
        GossipNode node = start(builder(replica).seeds(peer.address().toString()));
        Await.until("the data", node::hasData);
        return node;
    }

    private static void stop(GossipNode node, boolean forGood) {
        Runnable stop = forGood ? node::leave : node::close;
        stop.run();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterTheStop_eachKindOfChangeIsRefused_andReadsPass(boolean forGood, @TempDir Path folder) {
        shop.set("orders").add("milk");
        shop.exportTo(folder.resolve("export"));
        GossipNode node = join(shop);
        stop(node, forGood);

        List<Executable> changes = List.of(
                () -> shop.counter("sold").increment(),
                () -> shop.set("orders").remove("milk"),
                () -> shop.set("orders").delete(),
                () -> shop.text("note").insert(0, "late"),
                () -> shop.update(tx -> tx.set("orders").add("tea")),
                () -> shop.importFrom(folder.resolve("export")));
        for (Executable change : changes) {
            String message = assertThrows(IllegalStateException.class, change).getMessage();
            assertTrue(message.contains("'shop'") && message.contains("leave()"), message);
        }

        assertEquals(Set.of("milk"), shop.updateAndGet(tx -> tx.set("orders").snapshot()));
        assertEquals(0, node.unconfirmedAtClose());
    }

    @Test
    void refusal_outlastsAStartThatFails_andEndsWithTheNextNode() {
        join(shop).leave();
        assertThrows(
                UncheckedIOException.class,
                () -> builder(shop)
                        .listen(peer.address().host(), peer.address().port())
                        .start());
        assertThrows(IllegalStateException.class, () -> shop.counter("sold").increment());

        join(shop)
                .confirm(1, LiveNodes.TIMEOUT, () -> shop.counter("sold").increment())
                .join();

        assertEquals(1, peer.replica().counter("sold").value());
    }

    @Test
    void nodeThatLeavesBesideAnother_neitherRefusesNorCounts() {
        GossipNode old = join(shop);
        GossipNode next = start(builder(shop).cluster("next").joinOnly());
        old.leave();

        shop.counter("sold").increment();

        assertEquals(0, old.unconfirmedAtClose());
        assertEquals(next.hasData(), shop.parts().succession().hasData());
    }

    @Test
    void changesOfAStoredReplicaAfterClose_areCounted_untilTheNextNodeStarts() {
        Replica stored =
                Replica.builder("stored").storage(new InMemoryStorage()).open();
        GossipNode node = join(stored);
        node.close();
        stored.counter("sold").increment();
        stored.update(tx -> tx.set("orders").addAll(List.of("milk", "tea")));
        stored.set("orders").remove("rice");
        assertEquals(3, node.unconfirmedAtClose());

        join(stored).close();
        stored.counter("sold").increment();

        assertEquals(3, node.unconfirmedAtClose());
    }

    @Test
    void replicaWithAStorage_takesAndCountsChangesAfterLeave() {
        Replica stored =
                Replica.builder("stored").storage(new InMemoryStorage()).open();
        GossipNode node = join(stored);
        node.leave();

        stored.counter("sold").increment();

        assertEquals(1, node.unconfirmedAtClose());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesDuringTheStop_areAtThePeerOrRefused(boolean forGood) {
        GossipNode node = join(shop);
        CompletableFuture<Boolean> isStopped = new CompletableFuture<>();
        Thread requests = new Thread(() -> {
            try {
                while (!isStopped.isDone()) {
                    shop.counter("sold").increment();
                    LockSupport.parkNanos(1); // lets the node take the lock
                }
            } catch (IllegalStateException refusal) {
                isStopped.complete(true);
            }
        });
        requests.start();
        Await.until("a write", () -> shop.counter("sold").value() > 0);

        stop(node, forGood);
        isStopped.complete(true);
        Await.until("the end of the requests", () -> !requests.isAlive());

        long missing =
                shop.counter("sold").value() - peer.replica().counter("sold").value();
        assertTrue(missing <= 0, missing + " writes are missing");
    }
}
