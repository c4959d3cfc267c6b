// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;

/**
 * Decides to which members a node keeps links: in a small cluster to all, in a large one to a few, chosen at random by both ends. The
 * cluster thus stays connected with few links per node. From time to time one link is exchanged, which keeps the graph random and
 * reconnects its parts after a partition. Not thread-safe.
 *
 * <p>After Leitão, Pereira and Rodrigues, "HyParView: a membership protocol for reliable gossip-based broadcast", 2007. Its passive view
 * and shuffles are not needed here, because gossip makes all members known to all.
 */
public final class PartialView {
    /** A node with fewer links opens more. */
    static final int MIN = 5;

    /** A node with more links closes some. */
    static final int MAX_LINKS = 8;

    private final int mesh;
    private final long period;
    private final long exchange;
    private final RandomGenerator random;
    private boolean partial;
    private long dueAt;
    private long exchangeAt;

    /**
     * Starts with a full mesh.
     *
     * @param mesh the largest number of other members with which a full mesh is kept; 0 if the node opens no links by itself
     * @param period the interval between two checks of the links, in a large cluster
     * @param exchange the interval between two exchanges of a link
     * @param random chooses members
     * @param now the time
     */
    public PartialView(int mesh, long period, long exchange, RandomGenerator random, long now) {
        this.mesh = mesh;
        this.period = period;
        this.exchange = exchange;
        this.random = random;
        dueAt = now;
        exchangeAt = now;
    }

    /**
     * Returns whether links to a few members suffice.
     *
     * @return false while there should be a link to every member
     */
    public boolean isPartial() {
        return partial;
    }

    /**
     * Adapts to the size of the cluster. A partial view returns to the full mesh only when the cluster is clearly smaller than the limit,
     * so that a cluster near the limit does not switch all the time.
     *
     * @param present the number of other members
     * @param now the time
     * @return whether {@link #isPartial()} has changed
     */
    public boolean resized(int present, long now) {
        boolean before = partial;
        partial = mesh > 0 && (before ? present > mesh * 3 / 4 : present > mesh);
        if (partial && !before) {
            dueAt = now;
            exchangeAt = now + jittered(exchange);
        }
        return partial != before;
    }

    /**
     * Returns whether a check of the links is due, and schedules the next one.
     *
     * @param now the time
     * @return never true while the view is not partial
     */
    public boolean isDue(long now) {
        if (!partial || now < dueAt) {
            return false;
        }
        dueAt = now + jittered(period);
        return true;
    }

    /** Returns when the next check is due. */
    public long deadline() {
        return partial ? dueAt : Long.MAX_VALUE;
    }

    /**
     * Returns the members to dial.
     *
     * @param links how many links are open or being opened
     * @param others supplies the members that have no link and can be dialed; called only if needed
     * @param now the time
     * @return a few of them
     */
    public List<ReplicaId> toDial(int links, Supplier<List<ReplicaId>> others, long now) {
        int missing = Math.max(0, MIN - links);
        if (now >= exchangeAt) {
            exchangeAt = now + jittered(exchange);
            missing = Math.max(missing, 1);
        }
        return missing == 0 ? List.of() : choose(missing, others.get());
    }

    /**
     * Returns the links to close: half of the surplus, because the other ends may do the same.
     *
     * @param linked the linked peers
     * @param isNeeded whether the link to a peer must stay; a few such links count towards the limit
     * @return randomly chosen peers, none if there is no surplus
     */
    public <L> List<L> toShed(Collection<L> linked, Predicate<L> isNeeded) {
        List<L> others = linked.stream().filter(isNeeded.negate()).toList();
        int counted = others.size() + Math.min(linked.size() - others.size(), MAX_LINKS - MIN);
        return choose(Math.max(0, counted - MAX_LINKS + 1) / 2, others);
    }

    /** Returns whether so many links are enough for a node, until it has replaced one that it closes at the request of a peer. */
    public static boolean areEnough(long links) {
        return links >= MIN - 1;
    }

    private <T> List<T> choose(int most, Collection<T> from) {
        List<T> candidates = new ArrayList<>(from);
        List<T> chosen = new ArrayList<>();
        while (chosen.size() < most && !candidates.isEmpty()) {
            int index = random.nextInt(candidates.size());
            chosen.add(candidates.get(index));
            candidates.set(index, candidates.get(candidates.size() - 1));
            candidates.remove(candidates.size() - 1);
        }
        return chosen;
    }

    private long jittered(long span) {
        return span / 2 + random.nextLong(span);
    }
}
