// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.exchange.Waiters;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.Token;
import org.crdt4j.replica.upkeep.Upkeep;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.set.AddWinsSet;
import org.jspecify.annotations.Nullable;

/** Passes replica IDs from replicas that end to replicas that start. The methods of {@code Succession} are specified there. Thread-safe. */
public final class Handover implements Upkeep {

    /* Each replica ID that was ever handed over is an element "ID=LIVES OWNER" of an internal set: the number of replicas that have used it,
     * and its owner. Only the owner changes the element, and gives it to one other replica. So at most one replica may use a replica ID at
     * any time, without a vote and even if messages are lost:
     *
     * - A replica hands its replica ID over with its last event under it, and has another one before that event is published.
     * - The successor uses it only when its version covers that event, and so all events of the replica ID. It then continues with the next
     *   number, and with the counts of its predecessor.
     * - An owner that ends passes on its replica IDs. One that was given to it concurrently belongs to the new owner of its replica ID, which
     *   records itself as the owner before it gives that replica ID away.
     * - A newcomer may leave while it is given the replica ID of its own heir. The owners then form a cycle, which belongs to the giver.
     * - The owner of an unused replica ID may take its rights in bounded counters. The next owner waits for those events too. Releases up to
     *   0.5.0 would not wait, so the element of such a replica ID has a suffix that makes them ignore it.
     * - If an owner disappears without a handover, the member that retires it removes its elements. That gives no member a replica ID, so it
     *   is safe if the owner was only cut off; the owner then adds the element of the replica ID that it uses again.
     *
     * An owner is named by its current replica ID, or by the one that it had before its first event, which no other replica ever uses. */

    /** The name of the internal object that holds the replica IDs. */
    public static final String OBJECT = "\u0000identities";

    private static final String LENT = " after its loans";
    private static final int MAX_NEWCOMERS = 100;
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000;
    private static final long ONE_WAIT_NANOS = 20_000_000;

    private final ReplicaState state;
    private final ReplicaLock lock;
    private final Waiters waiters;
    private final Updates updates;
    private final ObjLongConsumer<ReplicaId> goOnAs;
    private final Supplier<ReplicaId> replicaIds;
    private final boolean takesPart;
    private final InternalSet<Turn> handedOver;
    private @Nullable HandoverNotes notes;
    private @Nullable FormerRights formerRights;

    /* released when this replica adopts a replica ID; null until a thread waits for that */
    private @Nullable CountDownLatch adoption;

    /* replica IDs that this replica has never used, and no other will */
    private List<ReplicaId> unused = Collections.emptyList();

    /* the last of those, null if this replica still has its initial replica ID */
    private @Nullable ReplicaId name;

    /* the replicas that are waiting for a replica ID, each with whether it is known to wait for loans */
    private Set<ReplicaId> newcomers = Collections.emptySet();

    /* the number of replicas that have used the current replica ID before */
    private long livesBefore;

    /* the last replica ID that a peer has passed on to this replica */
    private @Nullable ReplicaId inherited;

    /* the replica ID that this replica took when it handed its own over */
    private @Nullable ReplicaId afterEnd;

    /* the last event that its earlier users have made */
    private long inheritedAt;

    Handover(
            ReplicaState state,
            ReplicaLock lock,
            Waiters waiters,
            Updates updates,
            ObjLongConsumer<ReplicaId> goOnAs,
            Supplier<ReplicaId> replicaIds,
            boolean takesPart) {
        this.state = state;
        this.lock = lock;
        this.waiters = waiters;
        this.updates = updates;
        this.goOnAs = goOnAs;
        this.replicaIds = replicaIds;
        this.takesPart = takesPart;
        this.handedOver = new InternalSet<>(state.objects(), OBJECT, Turn::parse);
    }

    /* A replica ID that was handed over. While it waits for a newcomer, it names its last user: that replica has left, even if peers only now learn
     * that it had joined. */
    private record Turn(
            ReplicaId replicaId,
            long lives,
            ReplicaId owner,
            @Nullable ReplicaId last,
            boolean isLent) {

        Turn ownedBy(ReplicaId newOwner, @Nullable ReplicaId newLast) {
            return new Turn(replicaId, lives, newOwner, newLast, isLent);
        }

        Turn lent() {
            return new Turn(replicaId, lives, owner, last, true);
        }

        String toText() {
            return VersionVector.of(replicaId, lives).toText() + " " + owner + (last == null ? "" : " " + last)
                    + (isLent ? LENT : "");
        }

        boolean waits() {
            return last != null;
        }

        boolean isAbout(ReplicaId replica) {
            return owner.equals(replica) || replica.equals(last);
        }

        static Optional<Turn> parse(String text) {
            boolean isLent = text.endsWith(LENT);
            String[] parts = text.substring(0, text.length() - (isLent ? LENT.length() : 0))
                    .split(" ", -1);
            if (parts.length < 2 || parts.length > 3) {
                return Optional.empty();
            }
            VersionVector lives = VersionVector.parse(parts[0]);
            ReplicaId replicaId = InternalSet.onlyOrigin(lives);
            ReplicaId last = parts.length == 2 ? null : InternalSet.replica(parts[2]);
            return Optional.of(new Turn(replicaId, lives.get(replicaId), InternalSet.replica(parts[1]), last, isLent));
        }
    }

    /** Gives all replica IDs of this replica to an heir; returns whether there was any. */
    public boolean handOver(ReplicaId heir) {
        return lock.changing(() -> {
            List<Turn> turns = handedOver.elements();
            boolean hasNothing =
                    state.replicaId().lastEvent() == 0 && turns.stream().noneMatch(turn -> isFree(turn, turns));
            if (!takesPart || hasNothing || isMine(heir, turns)) {
                return false;
            }
            end(heir, turns, null);
            return true;
        });
    }

    /** Gives an heir the unused replica IDs, and if this replica ends, also its own and those that are still on their way to it. */
    public boolean leave(ReplicaId heir, boolean ends) {
        return lock.changing(() -> {
            List<Turn> turns = handedOver.elements();
            if (isMine(heir, turns)) {
                return false;
            }
            newcomers = Collections.emptySet();
            if ((takesPart && ends) || onlyKeepsRights()) {
                end(heir, turns, name);
            } else if (turns.stream().anyMatch(turn -> isKept(turn, turns))) {
                update(set -> {
                    giveUnused(set, heir, turns);
                    // Its own replica ID may belong to it only through one that it gives away.
                    turns.stream()
                            .filter(turn -> turn.replicaId.equals(state.id()))
                            .forEach(turn -> replace(set, turn, putDown(turn)));
                });
            }
            return true;
        });
    }

    /** Returns whether {@link #leave} has a replica ID to give that was ever used. */
    public boolean needsHeir(boolean ends) {
        return lock.call(() -> {
            List<Turn> turns = handedOver.elements();
            return (takesPart && ends && state.replicaId().lastEvent() > 0)
                    || onlyKeepsRights()
                    || turns.stream().anyMatch(turn -> isKept(turn, turns));
        });
    }

    /** Returns whether rights may end with this replica unless it names an heir. It may have none yet, while some are on their way. */
    public boolean mayLoseRights(boolean ends) {
        return lock.call(() -> takesPart
                && needsHeir(ends)
                && state.objects().all().stream().anyMatch(entry -> entry.type().equals(BoundedCounter.type())));
    }

    /* Whether this replica has adopted a replica ID with rights, and has changed no bounded counter since. */
    private boolean onlyKeepsRights() {
        ReplicaId own = state.id();
        return own.equals(inherited)
                && withRights().contains(own)
                && state.objects().all().stream()
                        .filter(entry -> entry.type().equals(BoundedCounter.type()))
                        .allMatch(entry -> entry.clock().vector().get(own) <= inheritedAt);
    }

    /* What peers still give to the forwarded name follows the present replica ID, instead of belonging to this replica. */
    private void end(ReplicaId heir, List<Turn> turns, @Nullable ReplicaId forwarded) {
        ReplicaId own = state.id();
        update(set -> {
            giveUnused(set, heir, turns);
            turns.stream().filter(turn -> turn.replicaId.equals(own)).forEach(turn -> set.remove(turn.toText()));
            set.add(new Turn(own, livesBefore + 1, heir, self(), notes().hasLoans(own)).toText());
            if (forwarded != null) {
                notes().used(set, own, forwarded, livesBefore + 1);
            }
        });
        unused.remove(forwarded);
        goOnAs.accept(replicaIds.get(), 0);
        afterEnd = state.id();
        livesBefore = 0;
        name = null;
    }

    private void giveUnused(AddWinsSet<String> set, ReplicaId heir, List<Turn> turns) {
        for (Turn turn : turns) {
            if (isKept(turn, turns)) {
                replace(set, turn, turn.ownedBy(heir, turn.waits() ? turn.last : self()));
            }
        }
    }

    private boolean isKept(Turn turn, List<Turn> turns) {
        return !turn.replicaId.equals(state.id()) && isMine(turn.owner, turns);
    }

    /**
     * Lets this replica take rights of an unused replica ID, if it owns that replica ID and has all its events. The caller must hold the
     * replica's lock.
     *
     * @param taking takes the rights, with events of this replica
     * @return whether this replica owns the replica ID
     */
    public boolean lend(ReplicaId replicaId, Runnable taking) {
        List<Turn> turns = handedOver.elements();
        Optional<Turn> kept = turns.stream()
                .filter(turn -> turn.replicaId.equals(replicaId) && mayBeMine(turn.owner) && isFree(turn, turns))
                .findFirst();
        long before = state.replicaId().lastEvent();
        kept.ifPresent(turn -> {
            taking.run();
            long last = state.replicaId().lastEvent();
            if (last > before) {
                update(set -> {
                    putDown(set, turns);
                    replace(set, putDown(turn), putDown(turn).lent());
                    notes().lent(set, replicaId, state.id(), last);
                });
            }
        });
        return kept.isPresent();
    }

    /** Gives an unused replica ID to a newcomer, now or when there is one; returns whether it got one now. */
    public boolean passOn(ReplicaId newcomer) {
        return lock.changing(() -> {
            boolean given = passOnNow(newcomer);
            if (!given && isWithoutReplicaId(newcomer) && newcomers.size() < MAX_NEWCOMERS) {
                newcomers = newcomers.isEmpty() ? new LinkedHashSet<>() : newcomers;
                newcomers.add(newcomer);
            }
            return given;
        });
    }

    /**
     * Returns the replica IDs whose last user has ended. The caller must hold the replica's lock.
     *
     * @param includesGiven whether to include those that a successor has, or may have, without having made an event
     */
    public Set<ReplicaId> ended(boolean includesGiven) {
        Set<ReplicaId> ended = new HashSet<>(notes().users().keySet());
        if (afterEnd != null && state.received().max(afterEnd) == 0) {
            ended.add(afterEnd);
        }
        VersionVector clock = handedOver.clock();
        for (Turn turn : handedOver.elements()) {
            if ((turn.waits() || includesGiven)
                    && clock.get(turn.replicaId) == state.received().max(turn.replicaId)) {
                ended.add(turn.replicaId);
            }
            if (turn.last != null && state.received().max(turn.last) == 0) {
                ended.add(turn.last);
            }
        }
        return ended;
    }

    /** Stops waiting for a replica ID for a newcomer. */
    public void forget(ReplicaId gone) {
        lock.run(() -> newcomers.remove(gone));
    }

    private boolean isWithoutReplicaId(ReplicaId newcomer) {
        List<Turn> turns = handedOver.elements();
        return !isMine(newcomer, turns)
                && state.received().max(newcomer) == 0
                && !notes().users().containsKey(newcomer)
                && turns.stream().noneMatch(turn -> turn.isAbout(newcomer));
    }

    private boolean passOnNow(ReplicaId newcomer) {
        List<Turn> turns = handedOver.elements();
        Optional<Turn> free = turns.stream().filter(turn -> isFree(turn, turns)).findFirst();
        if (free.isEmpty() || !isWithoutReplicaId(newcomer)) {
            return false;
        }
        Turn given = putDown(free.get());
        update(set -> {
            putDown(set, turns);
            replace(set, given, given.ownedBy(newcomer, null));
            notes().gave(set, given.replicaId, self());
        });
        return true;
    }

    /* Most replicas never hand over, and a process may hold very many. */
    private HandoverNotes notes() {
        if (notes == null) {
            notes = new HandoverNotes(state.objects(), OBJECT);
        }
        return notes;
    }

    /** Passes a replica ID on or adopts one, if that has become possible. */
    @Override
    public void afterMessage() {
        takeOver();
        claimAgain();
        if (formerRights != null && name != null) {
            formerRights.collect(name);
        }
        if (!newcomers.isEmpty() && state.replicaId().lastEvent() > 0) {
            newcomers.removeIf(newcomer -> passOnNow(newcomer) || !isWithoutReplicaId(newcomer));
        }
    }

    @Override
    public void beforeDigest() {
        markUnused();
    }

    @Override
    public void onTick() {
        markUnused(); // a node without peers makes no digest
    }

    /*
     * Marks the replica IDs as waiting that were given to this replica, and that it cannot adopt. A newcomer adopts one without an event, so
     * peers would take them for used, and compaction would wait for their reports.
     */
    private void markUnused() {
        List<Turn> turns = handedOver.elements();
        if (!turns.isEmpty()
                && !canAdopt()
                && turns.stream().anyMatch(turn -> !turn.waits() && mayBeMine(turn.owner) && isFree(turn, turns))) {
            update(set -> putDown(set, turns));
        }
    }

    private boolean canAdopt() {
        return takesPart && state.replicaId().lastEvent() == 0;
    }

    /* Rules out the other running replicas in constant time: an owner that has ended has made an event or has left a note. */
    private boolean mayBeMine(ReplicaId owner) {
        return owner.equals(state.id())
                || unused.contains(owner)
                || state.received().max(owner) > 0
                || notes().users().containsKey(owner);
    }

    /* without the element, no peer could tell which replica ID to retire when this replica is killed */
    private void claimAgain() {
        ReplicaId own = state.id();
        if (own.equals(inherited)
                && !state.received().isRetired(own)
                && handedOver.elements().stream().noneMatch(turn -> turn.replicaId.equals(own))) {
            update(set -> set.add(new Turn(own, livesBefore, self(), null, notes().hasLoans(own)).toText()));
        }
    }

    /** Whether this replica hands over and takes over replica IDs, which it does if it has no storage. */
    public boolean takesPart() {
        return takesPart;
    }

    /** Returns the replica IDs that have ended with a member, and removes their elements. Guarded by the replica's lock. */
    List<ReplicaId> abandon(ReplicaId member) {
        List<Turn> turns = handedOver.elements();
        if (isMine(member, turns) || turns.stream().anyMatch(turn -> turn.replicaId.equals(member))) {
            return List.of(); // it has handed over all that it had
        }
        List<Turn> ended = turns.stream()
                .filter(turn -> lastOwner(turn, turns).equals(member) && !turn.replicaId.equals(state.id()))
                .toList();
        Set<ReplicaId> withRights = ended.isEmpty() ? Set.of() : withRights();
        /* if the member was only cut off, it can still pass on the unused replica IDs that have rights */
        List<Turn> useless = ended.stream()
                .filter(turn -> !turn.waits() || !withRights.contains(turn.replicaId))
                .toList();
        if (!useless.isEmpty()) {
            update(set -> {
                notes().keepHolders(set, withRights);
                for (Turn turn : ended) {
                    if (useless.contains(turn)) {
                        set.remove(turn.toText());
                        notes().abandon(set, turn.replicaId);
                    }
                    if (withRights.contains(turn.replicaId)) {
                        notes().held(set, turn.replicaId, member);
                    }
                }
            });
        }
        return Stream.concat(Stream.of(member), ended.stream().map(Turn::replicaId))
                .toList();
    }

    /* an owner may have handed over its own replica ID at the same time */
    private ReplicaId lastOwner(Turn turn, List<Turn> turns) {
        ReplicaId owner = turn.owner;
        for (int steps = 0; steps < turns.size(); steps++) {
            ReplicaId last = notes().users().getOrDefault(owner, owner);
            Optional<Turn> next =
                    turns.stream().filter(other -> other.replicaId.equals(last)).findFirst();
            if (next.isEmpty()) {
                break;
            }
            owner = next.get().owner;
        }
        return owner;
    }

    /** Returns the replica IDs that have rights in any bounded counter. Visits all objects. */
    Set<ReplicaId> withRights() {
        Set<ReplicaId> owners = new HashSet<>();
        state.objects().all().stream()
                .filter(entry -> entry.type().equals(BoundedCounter.type()))
                .flatMap(entry -> entry.as(BoundedCounter.type()).hold(BoundedCounter::rights).entrySet().stream())
                .filter(rights -> rights.getValue().signum() > 0)
                .forEach(rights -> owners.add(rights.getKey()));
        return owners;
    }

    /** Returns the unused replica IDs that this replica may give away. Guarded by the replica's lock. */
    List<ReplicaId> kept() {
        List<Turn> turns = handedOver.elements();
        return turns.stream()
                .filter(turn -> turn.waits() && isFree(turn, turns))
                .map(Turn::replicaId)
                .toList();
    }

    /** Removes some of the {@link #kept} replica IDs, so that no replica gets them. Guarded by the replica's lock. */
    void drop(List<ReplicaId> replicaIds) {
        List<Turn> turns = handedOver.elements();
        if (!replicaIds.isEmpty()) {
            update(set -> {
                putDown(set, turns); // others may belong to this replica only through these
                turns.stream()
                        .filter(turn -> replicaIds.contains(turn.replicaId))
                        .forEach(turn -> {
                            set.remove(putDown(turn).toText());
                            notes().drop(set, turn.replicaId);
                        });
            });
        }
    }

    /**
     * Returns which member has which replica IDs now.
     *
     * @param members the members that the node lists, each with whether it runs
     */
    public MemberReplicaIds among(Map<ReplicaId, Boolean> members) {
        return lock.call(() -> {
            List<Turn> turns = handedOver.elements();
            Map<ReplicaId, ReplicaId> owners = notes().holders();
            Map<ReplicaId, ReplicaId> adopted = new HashMap<>(notes().users());
            for (Turn turn : turns) {
                ReplicaId owner = lastOwner(turn, turns);
                /* The path of the owners ends early if it led through an element that was abandoned. */
                if (members.containsKey(owner)
                        || !owners.containsKey(turn.replicaId)
                        || !state.received().isGone(turn.replicaId)) {
                    owners.put(turn.replicaId, owner);
                }
                if (!turn.waits() && state.received().max(turn.owner) == 0) {
                    adopted.putIfAbsent(turn.owner, turn.replicaId);
                }
            }
            List<ReplicaId> origins = state.received().version().origins();
            List<ReplicaId> renewed =
                    origins.stream().filter(origin -> origin.incarnation() > 0).toList();
            Set<ReplicaId> retired = new HashSet<>(
                    origins.stream().filter(state.received()::isRetired).toList());
            return new MemberReplicaIds(state.id(), members, owners, adopted, renewed, retired);
        });
    }

    /* records this replica as the owner of replica IDs that it only holds through the replica ID of another owner */
    private void putDown(AddWinsSet<String> set, List<Turn> turns) {
        for (Turn turn : turns) {
            if (isMine(turn.owner, turns) && !turn.equals(putDown(turn))) {
                replace(set, turn, putDown(turn));
            }
        }
    }

    private Turn putDown(Turn turn) {
        boolean isUsed = turn.replicaId.equals(state.id());
        return turn.ownedBy(self(), isUsed ? null : turn.waits() ? turn.last : self());
    }

    private ReplicaId self() {
        return name == null ? state.id() : name;
    }

    /* a replica ID that was retired in the meantime is useless */
    private void replace(AddWinsSet<String> set, Turn before, Turn after) {
        set.remove(before.toText());
        if (!state.received().isRetired(after.replicaId)) {
            set.add(after.toText());
        }
    }

    /* adopts a replica ID that was given to this replica, if it has not used its own yet */
    private void takeOver() {
        if (!canAdopt()) {
            return;
        }
        List<Turn> turns = handedOver.elements();
        if (turns.isEmpty()) {
            return;
        }
        turns.stream().filter(turn -> isFree(turn, turns)).findFirst().ifPresent(turn -> {
            name = state.id();
            unused = OnDemand.list(unused);
            unused.add(name);
            goOnAs.accept(turn.replicaId, state.received().contiguous(turn.replicaId));
            state.replicaId().beginLife(turn.lives);
            livesBefore = turn.lives;
            inherited = turn.replicaId;
            if (formerRights == null) {
                formerRights = new FormerRights(state.objects(), updates);
            }
            inheritedAt = state.replicaId().lastEvent();
            if (turn.waits()) {
                update(set -> putDown(set, turns));
            }
            if (adoption != null) {
                adoption.countDown();
                adoption = null;
            }
        });
    }

    /** Adopts the ID of a replica that has ended; returns whether that was safe. */
    public boolean resume(ReplicaId replicaId, int life) {
        return lock.changing(() -> {
            long last = state.received().contiguous(replicaId);
            if (!canAdopt()
                    || state.received().max(replicaId) > last
                    || state.received().isRetired(replicaId)
                    || !state.history().early().isEmpty()
                    || isAnyOperationPending()) {
                return false;
            }
            name = state.id();
            unused = OnDemand.list(unused);
            unused.add(name);
            goOnAs.accept(replicaId, last);
            state.replicaId().beginLife(life);
            livesBefore = life;
            return true;
        });
    }

    private boolean isAnyOperationPending() {
        return !state.objects().withPendingOperations().isEmpty();
    }

    /** Waits for the latest version of a peer, and briefly for a replica ID; returns whether the version is covered. */
    public boolean await(Duration timeout) throws InterruptedException {
        long start = state.settings().monotonicNanos();
        if (!waiters.await(Token.of(state.counters().peerVersion()), timeout)) {
            return false;
        }
        long left = TimeUnit.NANOSECONDS.convert(timeout) - (state.settings().monotonicNanos() - start);
        for (left = Math.min(left, LONGEST_WAIT_NANOS); left > 0; left -= ONE_WAIT_NANOS) {
            Optional<CountDownLatch> expected = expectedAdoption();
            if (expected.isEmpty()) {
                break;
            }
            expected.get().await(ONE_WAIT_NANOS, TimeUnit.NANOSECONDS);
        }
        return true;
    }

    private Optional<CountDownLatch> expectedAdoption() {
        return lock.call(() -> {
            if (!isExpecting()) {
                return Optional.empty();
            }
            if (adoption == null) {
                adoption = new CountDownLatch(1);
            }
            return Optional.of(adoption);
        });
    }

    private boolean isExpecting() {
        return canAdopt()
                && handedOver.elements().stream()
                        .anyMatch(turn -> turn.waits() && !state.received().isRetired(turn.replicaId));
    }

    /* whether this replica may use the replica ID or give it away */
    private boolean isFree(Turn turn, List<Turn> turns) {
        return !turn.replicaId.equals(state.id())
                && !state.received().isRetired(turn.replicaId)
                && isMine(turn.owner, turns)
                && isComplete(turn.replicaId, turns);
    }

    /* Follows the heirs of the replicas that have ended. */
    private boolean isMine(ReplicaId owner, List<Turn> turns) {
        List<Turn> path = new ArrayList<>();
        List<Turn> returned = new ArrayList<>();
        ReplicaId present = owner;
        while (!unused.contains(present)) {
            ReplicaId last = notes().users().getOrDefault(present, present);
            if (last.equals(state.id())) {
                return true;
            }
            Turn next = turns.stream()
                    .filter(turn -> turn.replicaId.equals(last))
                    .findFirst()
                    .orElse(null);
            if (next == null || !isComplete(last, turns)) {
                return false;
            }
            int cycle = path.indexOf(next);
            if (cycle < 0) {
                path.add(next);
                present = next.owner;
                continue;
            }
            Turn gift = giftIn(path.subList(cycle, path.size()));
            if (gift == null || returned.contains(gift)) {
                return false;
            }
            returned.add(gift);
            path.clear();
            present = notes().giverOf(gift.replicaId).orElseThrow();
        }
        return true;
    }

    /* All replicas choose the same one, wherever they enter the cycle. */
    private @Nullable Turn giftIn(List<Turn> cycle) {
        return cycle.stream()
                .filter(turn -> !turn.waits() && notes().giverOf(turn.replicaId).isPresent())
                .min(Comparator.comparing(Turn::replicaId))
                .orElse(null);
    }

    /* Whether all events of a replica ID have arrived; its last event is the handover. Waiting operations count as missing, since their numbers
     * would be used again. Each owner replaces the element of the one before, so a second element shows that the change of one is missing. */
    private boolean isComplete(ReplicaId replicaId, List<Turn> turns) {
        long last = handedOver.clock().get(replicaId);
        return last > 0
                && state.received().contiguous(replicaId) == last
                && state.received().max(replicaId) == last
                && turns.stream()
                                .filter(turn -> turn.replicaId.equals(replicaId))
                                .count()
                        == 1
                && notes().areLoansKnown(replicaId, state.received())
                && !isAnyOperationPending();
    }

    private void update(Consumer<AddWinsSet<String>> mutators) {
        updates.update(handedOver.entry(AddWinsSet.<String>type()), mutators);
    }
}
