// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * Says which entries of a queue cannot go up, and why. All others are waiting. Not thread-safe.
 *
 * @param <R> the reasons, which are only passed on
 */
@InternalApi
public final class Verdicts<R> {

    /** The outcome of an entry that is left out. A later constant prevails if the entry needs several others. */
    enum Outcome {
        HELD_BACK,
        SET_ASIDE,
        DISCARDED
    }

    /** One verdict. The entries that are set aside by the same instance are in one piece of work. */
    static final class Verdict<R> {

        final Outcome outcome;
        final R reason;

        Verdict(Outcome outcome, R reason) {
            this.outcome = outcome;
            this.reason = reason;
        }

        /** Returns this verdict, unless another one prevails. */
        Verdict<R> stronger(@Nullable Verdict<R> other) {
            return other != null && other.outcome.compareTo(outcome) > 0 ? other : this;
        }
    }

    private final Map<CausalContext, Verdict<R>> byEvents = new LinkedHashMap<>();

    /* There may be one of these for each entry, so they are found by its last event. */
    private final Map<Dot, Verdict<R>> refused = new HashMap<>();

    /* the entries with a value that the server may be unable to take */
    final MutableCausalContext obstacles = new MutableCausalContext();

    /* the entries of held-back work that has such a value in one of them */
    final MutableCausalContext suspects = new MutableCausalContext();

    /* the entries that an earlier step has reduced; each of them together with its removers; and those that have to join their removers */
    final MutableCausalContext reduced = new MutableCausalContext();
    final List<CausalContext> links = new ArrayList<>();
    final MutableCausalContext joining = new MutableCausalContext();
    final Map<ReplicaId, Verdict<R>> earlier = new HashMap<>();
    final Set<ReplicaId> released = new HashSet<>();
    final MutableCausalContext returned = new MutableCausalContext();
    final Map<String, Verdict<R>> byObject = new HashMap<>();
    final List<byte[]> otherDefaults = new ArrayList<>();

    @Nullable
    Verdict<R> ofOtherDefaults;

    /* whether the verdicts that hold entries back are ignored */
    boolean holdsNothing;

    /**
     * Lets all entries wait in their places unless they are set aside or dropped, also those that are held back so far. So no entry loses
     * content to one that leaves in the same step. A later step holds back what still has a cause.
     */
    public void holdNothing() {
        holdsNothing = true;
    }

    /** Names the entries of work that has returned after a revocation. Its user had not seen the other entries before it in the log. */
    public void haveReturned(CausalContext events) {
        returned.addAll(events);
    }

    /** Sets the entries with some events aside, as one piece of work. */
    public void setAside(CausalContext events, R reason) {
        byEvents.merge(events, new Verdict<>(Outcome.SET_ASIDE, reason), Verdict::stronger);
    }

    /** Sets one entry aside. */
    public void setAside(Entry entry, R reason) {
        refused.put(
                new Dot(entry.origin(), entry.events().max(entry.origin())), new Verdict<>(Outcome.SET_ASIDE, reason));
    }

    /** Holds back the entries with some events, because of their own values. */
    public void holdBack(CausalContext events, R reason) {
        byEvents.merge(events, new Verdict<>(Outcome.HELD_BACK, reason), Verdict::stronger);
        obstacles.addAll(events);
    }

    /** Names entries that an earlier step may have held back because of their own values. */
    public void mayBeObstacles(CausalContext events) {
        obstacles.addAll(events);
    }

    /** Names held-back entries of which only the server knows whether their own values are the cause. */
    public void suspect(CausalContext events) {
        suspects.addAll(events);
    }

    /** Holds back {@linkplain #reducedBy reduced} entries, in one piece of work with their removers. */
    public void holdWithRemovers(CausalContext rest, R reason) {
        byEvents.merge(rest, new Verdict<>(Outcome.HELD_BACK, reason), Verdict::stronger);
        joining.addAll(rest);
    }

    /** Drops the entries with some events. Entries that need them are set aside. */
    public void drop(CausalContext events, R reason) {
        byEvents.merge(events, new Verdict<>(Outcome.DISCARDED, reason), Verdict::stronger);
    }

    /** Names entries that an earlier step has reduced, and whose whole content the caller still has. */
    public void reducedBy(CausalContext rest, CausalContext removers) {
        reduced.addAll(rest);
        links.add(rest.join(removers));
    }

    /** Holds back all entries that change an object, because its initial content cannot go up. */
    public void holdBack(String object, R reason) {
        byObject.put(object, new Verdict<>(Outcome.HELD_BACK, reason));
    }

    /** Names a replica ID to which an earlier step has moved the entries that it held back. They stay where they are if they can. */
    public void keepHolding(ReplicaId replicaId, R reason) {
        earlier.put(replicaId, new Verdict<>(Outcome.HELD_BACK, reason));
    }

    /** Lets the entries of such a replica ID wait again, because a cause has ended. A later step holds back those that have another one. */
    public void release(ReplicaId replicaId) {
        released.add(replicaId);
    }

    /** Drops the entries of such a replica ID. Entries that need them are set aside. */
    public void discard(ReplicaId replicaId, R reason) {
        earlier.put(replicaId, new Verdict<>(Outcome.DISCARDED, reason));
    }

    /**
     * Moves the edits of some initial content to the content of the server.
     *
     * @param content the events of the content that the device has withdrawn
     * @param reason for setting aside the entries whose types cannot do that
     */
    public void dropDefaults(List<byte[]> content, R reason) {
        otherDefaults.addAll(content);
        ofOtherDefaults = new Verdict<>(Outcome.SET_ASIDE, reason);
    }

    /** Returns the verdict that names an entry itself, or null. */
    @Nullable
    Verdict<R> of(ReplicaId origin, long event) {
        Verdict<R> verdict = refused.get(new Dot(origin, event));
        for (Map.Entry<CausalContext, Verdict<R>> named : byEvents.entrySet()) {
            if (named.getKey().covers(origin, event)) {
                verdict = stronger(verdict, named.getValue());
            }
        }
        return stronger(verdict, earlier.get(origin));
    }

    /** Returns the verdict that prevails, and the first of two equal ones. */
    static <R> @Nullable Verdict<R> stronger(@Nullable Verdict<R> one, @Nullable Verdict<R> other) {
        return one == null ? other : one.stronger(other);
    }
}
