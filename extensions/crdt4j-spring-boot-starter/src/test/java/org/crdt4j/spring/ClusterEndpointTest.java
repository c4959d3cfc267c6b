// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the endpoint shows and does. The module checks/spring-modes tests it over HTTP. */
@Tag("long")
final class ClusterEndpointTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final Replica replica = Replica.builder("here").open();
    private final LastLink lastLink = new LastLink();
    private final GossipNode node =
            builder(replica).listener(lastLink.listener()).start();
    private final ClusterEndpoint endpoint = new ClusterEndpoint(replica, () -> Optional.of(node), lastLink, false);

    private static GossipNode.Builder builder(Replica replica) {
        return GossipNode.builder(replica)
                .cluster("endpoint")
                .timers(NodeTimers.standard().withClose(Duration.ofSeconds(1)));
    }

    private GossipNode join(Replica other) throws InterruptedException {
        GossipNode joined = builder(other).seeds(node.address().toString()).start();
        assertTrue(joined.awaitData(LONG));
        return joined;
    }

    private static Object at(Object report, String... path) {
        Object part = report;
        for (String key : path) {
            part = ((Map<?, ?>) part).get(key);
        }
        return part;
    }

    private Object member(String name, String key) {
        return ((List<?>) endpoint.report().get("members"))
                .stream()
                        .filter(member -> at(member, "name").equals(name))
                        .map(member -> at(member, key))
                        .findAny()
                        .orElseThrow();
    }

    @AfterEach
    void close() {
        node.close();
        replica.close();
    }

    @Test
    void report_hasTheMembersAndSaysSinceWhenTheNodeIsAlone() throws InterruptedException {
        try (Replica other = Replica.builder("other").open();
                GossipNode peer = join(other)) {
            assertTrue(node.awaitPeers(1, LONG));
            assertEquals("ALIVE", member("other", "state"));
            assertEquals(peer.address().toString(), member("other", "address"));
            assertNotNull(member("other", "silentMillis"));
            assertEquals(1, at(endpoint.report(), "staleness", "peers"));
            assertNull(at(endpoint.report(), "staleness", "aloneSince"));
            peer.leave();
        }
        Await.until("the node is alone", () -> at(endpoint.report(), "staleness", "aloneSince") != null);
        Await.until("the peer has left", () -> member("other", "state").equals("LEFT"));
        assertNull(at(endpoint.report(), "staleness", "silentMillis"));
    }

    @Test
    void sizes_areThoseOfExplain_andNamesNeedTheProperty() {
        IntStream.range(0, 12)
                .forEach(index -> replica.register("session/" + index).assign("password".repeat(index + 1)));
        replica.set("cart").add("password");
        String register = replica.explain("session/0").orElseThrow().type();
        long bytes = replica.names("session/")
                .mapToLong(name -> replica.explain(name).orElseThrow().bytes())
                .sum();

        Map<String, Object> hidden = ObjectSizes.of(replica, false);
        assertEquals(Map.of("count", 12L, "bytes", bytes), at(hidden, "types", register));
        assertEquals(2, ((Map<?, ?>) hidden.get("types")).size());
        assertFalse(hidden.toString().matches(".*(session|cart|password).*"), hidden::toString);

        Map<String, Object> shown = ObjectSizes.of(replica, true);
        assertEquals(
                IntStream.range(0, 10)
                        .mapToObj(rank -> "session/" + (11 - rank))
                        .toList(),
                List.copyOf(((Map<?, ?>) at(shown, "types", register, "largest")).keySet()));
        assertFalse(shown.toString().contains("password"), shown::toString);
    }

    /* Objects that were changed together form one group, and explain() lists the whole group for each of them. */
    @Test
    void costOfAnObject_doesNotGrowUpToAHundredThousand() {
        long few = allocationPerObject(1_000);
        long many = allocationPerObject(100_000);
        assertTrue(many < 2 * few, () -> few + " and " + many + " bytes for each object");
    }

    private static long allocationPerObject(int objects) {
        try (Replica large = Replica.builder("large").open()) {
            IntStream.range(1, objects)
                    .forEach(index -> large.update(both -> {
                        both.counter("visits/" + index).increment();
                        both.counter("total").increment();
                    }));
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            Map<String, Object> sizes = ObjectSizes.of(large, true);
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertEquals(
                    (long) objects,
                    at(sizes, "types", large.explain("total").orElseThrow().type(), "count"));
            return allocated / objects;
        }
    }

    @Test
    void operations_refuseAMemberUntilItIsGone() throws InterruptedException {
        String id;
        try (Replica other =
                        Replica.builder("other").storage(new InMemoryStorage()).open();
                GossipNode peer = join(other)) {
            id = other.id().toString();
            other.boundedCounter("stock").increment(100);
            other.boundedCounter("stock").decrement(30);
            peer.confirm(1, LONG).join();
            for (String present : List.of(id, replica.id().toString())) {
                assertEquals(409, endpoint.operate("reclaimRights", present).getStatus());
                assertEquals(409, endpoint.operate("retire", present).getStatus());
            }
            assertEquals(Map.of(id, 1L), ObjectSizes.of(replica, false).get("rightHolders"));
        }
        Await.until("the member is dead", () -> member("other", "state").equals("DEAD"));
        assertEquals(
                Map.of("retired", List.of(id)), endpoint.operate("retire", id).getBody());
        assertEquals(
                Map.of("counters", 1, "rights", BigInteger.valueOf(70)),
                endpoint.operate("reclaimRights", id).getBody());
        assertEquals(BigInteger.valueOf(70), replica.boundedCounter("stock").ownRights());

        assertEquals(
                Map.of("retired", List.of()), endpoint.operate("retire", id).getBody());
        assertEquals(
                Map.of("counters", 0, "rights", BigInteger.ZERO),
                endpoint.operate("reclaimRights", id).getBody());
    }

    @Test
    void rightsThatASuccessorUses_stayWithIt() throws InterruptedException {
        replica.flag("used").enable(); // a replica without changes would take over the ID itself
        ReplicaId first;
        try (Replica leaving = Replica.builder("first").open();
                GossipNode peer = join(leaving)) {
            leaving.boundedCounter("stock").increment(100);
            first = leaving.id();
            peer.confirm(1, LONG).join();
            peer.leave();
        }
        try (Replica successor = Replica.builder("second").open();
                GossipNode peer = join(successor)) {
            Await.until(
                    "the successor has the rights",
                    () -> successor.boundedCounter("stock").ownRights().signum() > 0);
            peer.confirm(1, LONG).join();
            assertEquals(
                    409,
                    endpoint.operate("reclaimRights", successor.id().toString()).getStatus());
            assertEquals(
                    409,
                    endpoint.operate("reclaimRights", (String) member("second", "id"))
                            .getStatus());
            endpoint.operate("reclaimRights", first.toString());
            assertEquals(BigInteger.ZERO, replica.boundedCounter("stock").ownRights());
        }
    }

    @Test
    void wrongRequests_areRefused() {
        assertEquals(404, endpoint.operate("delete", "1f").getStatus());
        for (String id : List.of("", "shop-1", "1f.", "1f.-1", "1".repeat(17), "1f." + "9".repeat(10))) {
            assertEquals(400, endpoint.operate("retire", id).getStatus(), id);
        }
        node.close();
        assertEquals(409, endpoint.operate("reclaimRights", "1f").getStatus());
        assertEquals(true, endpoint.report().get("closed"));
    }
}
