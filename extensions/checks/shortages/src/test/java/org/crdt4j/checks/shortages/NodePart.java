// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.PeerStatus;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedExpiringMap;

/** A gossip node. A write is acknowledged when a peer has it. */
final class NodePart implements Part {

    static final Duration CONFIRMATION = Duration.ofSeconds(20);

    private final Replica replica;
    private final GossipNode node;
    private final ReplicatedExpiringMap<String, String> leases;
    private final AtomicLong heard = new AtomicLong();
    private final AtomicLong leaseChanges = new AtomicLong();

    /** Takes an empty text for no seed, and for no storage. */
    NodePart(String name, String cluster, int port, String seed, String storage) {
        ReplicaBuilder builder = Replica.builder(name);
        if (!storage.isEmpty()) {
            builder = Replica.builder(Path.of(storage).getFileName().toString())
                    .storage(DurableStorage.open(Path.of(storage)));
        }
        replica = builder.open();
        replica.set(Content.ELEMENTS).onChange(change -> heard.incrementAndGet());
        leases = replica.expiringMap("leases of " + name);
        leases.onChange(change -> leaseChanges.incrementAndGet());
        node = GossipNode.builder(replica)
                .cluster(cluster)
                .listen("127.0.0.1", port)
                .seeds(seed.isEmpty() ? List.of() : List.of(seed))
                .start();
    }

    @Override
    public CompletableFuture<?> write(String element) {
        return node.confirm(1, CONFIRMATION, () -> replica.update(transaction -> Content.add(transaction, element)));
    }

    @Override
    public Content content() {
        return Content.in(replica);
    }

    @Override
    public long heard() {
        return heard.get();
    }

    @Override
    public String report() {
        return Reports.of(replica, node);
    }

    @Override
    public String figures() {
        return node.peers() + " " + node.members();
    }

    @Override
    public Object answer(String command) {
        return switch (command) {
            case "lease" -> {
                leaseChanges.set(0);
                leases.put("worker", "idle", Duration.ofSeconds(1));
                yield "";
            }
            case "has expired" ->
                leaseChanges.get() >= 2 && leases.get("worker").isEmpty();
            case "confirm times out" ->
                node.confirm(
                                9,
                                Duration.ofSeconds(1),
                                () -> replica.counter("tries").increment())
                        .handle((done, failure) -> failure != null)
                        .join();
            case "seed is dead" ->
                node.members().stream()
                        .filter(member -> member.name().equals("seed"))
                        .map(member -> member.state() == MemberState.DEAD)
                        .reduce(Boolean::logicalAnd)
                        .orElse(false);
            case "has dialed" -> node.peers().stream().anyMatch(PeerStatus::dialed);
            default -> Part.super.answer(command);
        };
    }

    @Override
    public void close() {
        node.close();
        replica.close();
    }
}
