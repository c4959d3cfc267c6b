// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.crdt4j.examples.recipes.DenyList;
import org.crdt4j.examples.recipes.Pod;
import org.crdt4j.examples.recipes.Presence;
import org.crdt4j.examples.recipes.RateLimit;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;

/** The recipes on a node with the default settings, wired as their pages show. */
final class RecipeJobs implements Jobs {
    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration WAIT = Duration.ofMinutes(2);

    private final GossipNode node;
    private final Pod pod;
    private final Presence presence;
    private final RateLimit limit;
    private final DenyList denyList;
    private final ReplicatedExpiringMap<String, Long> marks;

    RecipeJobs(String name, String cluster, List<String> seeds, InstantSource windowClock, Duration window)
            throws InterruptedException {
        Replica replica = Replica.builder(name).open();
        node = GossipNode.builder(replica).cluster(cluster).seeds(seeds).start();
        pod = new Pod(node, WAIT);
        presence = pod.manage(new Presence(replica, LEASE));
        pod.every(LEASE.dividedBy(3), presence::heartbeat);
        limit = new RateLimit(replica, windowClock, "api", LIMIT, window);
        denyList = new DenyList(replica, InstantSource.system(), Duration.ZERO);
        marks = replica.expiringMap("marks");
    }

    @Override
    public String address() {
        return node.address().toString();
    }

    @Override
    public boolean allow(String client) {
        return limit.allow(client);
    }

    @Override
    public boolean isOnline(String user) {
        return presence.isOnline(user);
    }

    @Override
    public boolean isRevoked(String token) {
        return denyList.isRevoked(token);
    }

    @Override
    public void put(String key) {
        marks.put(key, 1L, LEASE);
    }

    @Override
    public void connected(String user) {
        presence.connected(user, "socket");
    }

    @Override
    public void disconnected(String user) {
        presence.disconnected(user, "socket");
    }

    @Override
    public void revoke(String token, Instant expires) {
        denyList.revoke(token, expires);
    }

    @Override
    public void awaitPeers() throws InterruptedException {
        if (!node.awaitPeers(Extent.PODS - 1, WAIT)) {
            throw new IllegalStateException("the other pods have not joined within " + WAIT);
        }
        node.confirm(Extent.PODS - 1, WAIT).join();
    }

    @Override
    public void close() {
        pod.close();
    }
}
