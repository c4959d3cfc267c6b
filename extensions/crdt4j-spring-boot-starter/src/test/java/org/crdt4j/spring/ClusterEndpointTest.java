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
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.TakeResult;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** What the endpoint shows and does. The module extensions/checks/spring-modes tests it over HTTP. */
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
        endpoint.close();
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
                assertEquals(
                        409, endpoint.operate("reclaimRights", present, null).getStatus());
                assertEquals(409, endpoint.operate("retire", present, null).getStatus());
            }
            assertEquals(Map.of(id, 1L), ObjectSizes.of(replica, false).get("rightHolders"));
        }
        Await.until("the member is dead", () -> member("other", "state").equals("DEAD"));
        assertEquals(
                Map.of("retired", List.of(id)),
                endpoint.operate("retire", id, null).getBody());
        assertEquals(
                Map.of("counters", 1, "rights", BigInteger.valueOf(70)),
                endpoint.operate("reclaimRights", id, true).getBody());
        assertEquals(BigInteger.valueOf(70), replica.boundedCounter("stock").ownRights());

        assertEquals(
                Map.of("retired", List.of()),
                endpoint.operate("retire", id, null).getBody());
        assertEquals(
                Map.of("counters", 0, "rights", BigInteger.ZERO),
                endpoint.operate("reclaimRights", id, true).getBody());
    }

    /** An instance with a storage, which a test can stop and start. */
    private static final class Instance implements AutoCloseable {

        final Replica data;
        final GossipNode gossip;
        final ClusterEndpoint actuator;

        Instance(Path storage, GossipNode... seeds) {
            data = Replica.builder(storage.getFileName().toString())
                    .storage(DurableStorage.open(storage))
                    .open();
            gossip = builder(data)
                    .seeds(Stream.of(seeds)
                            .map(seed -> seed.address().toString())
                            .toList())
                    .start();
            actuator = new ClusterEndpoint(data, () -> Optional.of(gossip), new LastLink(), false);
        }

        void awaitPeers(int peers) {
            Await.until(
                    "the peers are linked",
                    () -> at(actuator.report(), "staleness", "peers").equals(peers));
            Await.until("it has the data", gossip::hasData);
        }

        @Override
        public void close() {
            actuator.close();
            gossip.close();
            data.close();
        }
    }

    /* The operator has to wait until a member that has stopped is no longer listed as present. */
    private static WebEndpointResponse<Map<String, Object>> whenGone(ClusterEndpoint at, String operation, String id) {
        AtomicReference<WebEndpointResponse<Map<String, Object>>> answer = new AtomicReference<>();
        Await.until("the member is gone", () -> {
            answer.set(at.operate(operation, id, null));
            return !answer.get().getBody().toString().contains("which is present");
        });
        return answer.get();
    }

    @Test
    void salesThatOnlyAMissingPeerHas_areKnownOnceAllOtherInstancesArePeers(@TempDir Path folder) {
        String gone;
        try (Instance witness = new Instance(folder.resolve("witness"));
                Instance seller = new Instance(folder.resolve("seller"), witness.gossip)) {
            try (Instance heir = new Instance(folder.resolve("heir"), witness.gossip);
                    Instance bystander = new Instance(folder.resolve("bystander"), witness.gossip)) {
                List.of(seller, heir, bystander).forEach(instance -> instance.awaitPeers(3));
                seller.data.boundedCounter("stock").increment(50);
                seller.gossip.confirm(3, LONG).join();
            }
            seller.data.boundedCounter("stock").decrement(42);
            seller.gossip.confirm(1, LONG).join();
            gone = seller.data.id().toString();
        }
        try (Instance heir = new Instance(folder.resolve("heir"))) {
            for (Boolean alone : Arrays.asList(null, false)) {
                var refusal = heir.actuator.operate("reclaimRights", gone, alone);
                assertEquals(409, refusal.getStatus());
                assertTrue(refusal.getBody().toString().contains("\"alone\": true"), refusal.getBody()::toString);
            }
            try (Instance bystander = new Instance(folder.resolve("bystander"), heir.gossip)) {
                List.of(heir, bystander).forEach(instance -> instance.awaitPeers(1));
                heir.gossip.catchUp(1, LONG).join();
                assertEquals(50, heir.data.boundedCounter("stock").value());
                assertEquals(2, ((List<?>) heir.actuator.report().get("members")).size(), "the witness is not listed");
                try (Instance witness = new Instance(folder.resolve("witness"), heir.gossip)) {
                    List.of(heir, witness).forEach(instance -> instance.awaitPeers(2));
                    assertEquals(
                            Map.of("counters", 1, "rights", BigInteger.valueOf(8)),
                            whenGone(heir.actuator, "reclaimRights", gone).getBody());
                }
            }
        }
    }

    @Test
    void rightsOfAMemberThatWasRetiredByMistake_canBeReclaimedAfterItsNextRestart(@TempDir Path folder)
            throws InterruptedException {
        ReplicaId retired;
        try (Instance member = new Instance(folder.resolve("member"), node)) {
            member.awaitPeers(1);
            member.data.boundedCounter("stock").increment(50);
            member.gossip.confirm(1, LONG).join();
            member.data.boundedCounter("stock").decrement(8);
            retired = member.data.id();
        }
        assertEquals(200, whenGone(endpoint, "retire", retired.toString()).getStatus());
        try (Instance member = new Instance(folder.resolve("member"), node)) {
            Await.until("it has a new ID", () -> !member.data.id().equals(retired));
            member.awaitPeers(1);
            member.gossip.confirm(1, LONG).join();
            assertEquals(BigInteger.ZERO, member.data.boundedCounter("stock").ownRights());
            assertEquals(
                    409,
                    endpoint.operate("reclaimRights", retired.toString(), null).getStatus());
        }
        try (Instance member = new Instance(folder.resolve("member"), node)) {
            member.awaitPeers(1);
            assertEquals(
                    Map.of("counters", 1, "rights", BigInteger.valueOf(42)),
                    whenGone(endpoint, "reclaimRights", retired.toString()).getBody());
            assertEquals(TakeResult.TAKEN, member.data.boundedCounter("stock").take(42, LONG));
            assertEquals(
                    TakeResult.SOLD_OUT, member.data.boundedCounter("stock").take(1, LONG));
        }
    }

    @Test
    void instanceWithoutANode_reclaimsWithoutPeers() {
        try (Replica gone = Replica.builder("gone").open();
                Replica single = Replica.builder("single").open()) {
            gone.boundedCounter("stock").increment(5);
            single.receiveAll(gone.deltasSince(single.version()));
            assertEquals(
                    Map.of("counters", 1, "rights", BigInteger.valueOf(5)),
                    new ClusterEndpoint(single, Optional::empty, new LastLink(), false)
                            .operate("reclaimRights", gone.id().toString(), null)
                            .getBody());
        }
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
                    endpoint.operate("reclaimRights", successor.id().toString(), null)
                            .getStatus());
            assertEquals(
                    409,
                    endpoint.operate("reclaimRights", (String) member("second", "id"), null)
                            .getStatus());
            endpoint.operate("reclaimRights", first.toString(), null);
            assertEquals(BigInteger.ZERO, replica.boundedCounter("stock").ownRights());
        }
    }

    @Test
    void wrongRequests_areRefused() {
        assertEquals(404, endpoint.operate("delete", "1f", null).getStatus());
        for (String id : List.of("", "shop-1", "1f.", "1f.-1", "1".repeat(17), "1f." + "9".repeat(10))) {
            assertEquals(400, endpoint.operate("retire", id, null).getStatus(), id);
        }
        node.close();
        assertEquals(409, endpoint.operate("reclaimRights", "1f", true).getStatus());
        assertEquals(true, endpoint.report().get("closed"));
    }
}
