// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.lease.Continuation;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Continuation continuations} whose events one loaded space has. Thread-safe.
 *
 * <p>A mark reaches the store with events of its process. So the marks are read again only when the space has got such events from another
 * process, and never for its own changes or for the uploads of devices.
 */
public final class Continuations {

    /* A client that has been away for more than these costs a further read. */
    private static final int CACHED = 16;

    /**
     * One read of the marks.
     *
     * @param version what the space had before that read
     * @param stamp at least that of each continuation with events in that version
     */
    private record Read(VersionVector version, List<Continuation> latest, long stamp) {}

    private final Store store;
    private final String space;
    private final Clock clock;

    /* Loading sets these: the continuation of this copy, and those of earlier copies whose unconfirmed events it has taken over. */
    private volatile @Nullable Continuation own;
    private volatile List<Continuation> carried = List.of();
    private volatile @Nullable ReplicaId writer;

    private volatile boolean isOwnStored;
    private volatile boolean areCarriedStored;
    private volatile @Nullable Read last;

    Continuations(Store store, String space, Clock clock) {
        this.store = store;
        this.space = space;
        this.clock = clock;
    }

    /** Whether a replica ID may be that of a lease. Those of devices have another incarnation. */
    public static boolean mayBeLeased(ReplicaId replicaId) {
        return replicaId.incarnation() == 0 && !InitialContent.isInitial(replicaId);
    }

    /**
     * Records that this copy goes on after an event of its replica ID.
     *
     * @param isMarked whether that needs no mark, because the same lease has made that event or the replica ID is not leased
     */
    void begin(ReplicaId replicaId, long lastEvent, boolean isMarked) {
        writer = replicaId;
        own = isMarked ? null : new Continuation(replicaId, lastEvent, Continuation.stampOf(clock));
    }

    /** Takes over the marks that the store lacks for the unconfirmed events of an earlier copy, which has some version. */
    void carry(Continuations before, VersionVector version) {
        carried = before.unstoredWithEvents(version).toList();
    }

    /** Whether a version of this copy has events whose mark is not known to be stored. */
    boolean hasUnmarkedEvents(VersionVector version) {
        return unstoredWithEvents(version).findAny().isPresent();
    }

    private Stream<Continuation> unstoredWithEvents(VersionVector version) {
        return unstored(true).filter(each -> hasEvents(each, version));
    }

    private static boolean hasEvents(Continuation continuation, VersionVector version) {
        return version.get(continuation.replicaId()) > continuation.lastEvent();
    }

    private Stream<Continuation> unstored(boolean includesOwn) {
        Continuation ofThisCopy = includesOwn && !isOwnStored ? own : null;
        return Stream.concat(
                areCarriedStored ? Stream.empty() : carried.stream(),
                ofThisCopy == null ? Stream.empty() : Stream.of(ofThisCopy));
    }

    /** Adds the marks that go with a commit. */
    void beginCommit(boolean hasOwnEvents, Map<String, byte[]> marks) {
        if (!areCarriedStored || (hasOwnEvents && !isOwnStored)) {
            unstored(hasOwnEvents).forEach(each -> marks.putAll(each.mark()));
        }
    }

    /** Records that this commit has succeeded. */
    void endCommit(boolean hasOwnEvents) {
        areCarriedStored = true;
        if (hasOwnEvents) {
            isOwnStored = true;
        }
    }

    /** Returns the stamp for signing a version that the space has had. It may use the store. */
    public long stampOf(VersionVector version) {
        return Math.max(
                readFor(version).stamp,
                local(version).mapToLong(Continuation::stamp).max().orElse(0));
    }

    /**
     * Whether unconfirmed events have numbers of a signed version. That proves nothing yet: they may follow a read that has lagged, and are then
     * never stored.
     */
    public boolean isAboutToReuse(VersionVector signed, long stamp, VersionVector version) {
        return unstoredWithEvents(version).anyMatch(each -> each.reuses(signed, stamp));
    }

    /**
     * Returns the replica IDs whose numbers stand for other events in the store than in a signed version. It may use the store. Call it only
     * after {@link #isAboutToReuse} has returned false.
     *
     * @param version one that the space has had
     */
    public Set<ReplicaId> reusedOf(VersionVector signed, long stamp, VersionVector version) {
        List<Continuation> stored = readFor(version).latest;
        if (stored.size() == CACHED && stored.get(CACHED - 1).stamp() > stamp) {
            stored = Continuation.all(store, space);
        }
        Set<ReplicaId> reused = new HashSet<>(0);
        Stream.concat(stored.stream(), local(version))
                .filter(each -> each.reuses(signed, stamp))
                .forEach(each -> reused.add(each.replicaId()));
        return reused;
    }

    /* Their marks may have been stored after the last read, or not yet. */
    private Stream<Continuation> local(VersionVector version) {
        Continuation ofThisCopy = own;
        return Stream.concat(carried.stream(), ofThisCopy == null ? Stream.empty() : Stream.of(ofThisCopy))
                .filter(each -> hasEvents(each, version));
    }

    /* The read may come from a standby that lacks the latest mark. The present time makes up for that, as far as the clocks agree. */
    private Read readFor(VersionVector version) {
        Read known = last;
        if (known != null && !hasEventsOfOthers(version, known.version)) {
            return known;
        }
        List<Continuation> latest = Continuation.latest(store, space, CACHED);
        long stamp = Math.max(
                Continuation.stampOf(clock),
                latest.isEmpty() ? 0 : latest.get(0).stamp());
        Read read = new Read(version, latest, stamp);
        last = read;
        return read;
    }

    private boolean hasEventsOfOthers(VersionVector version, VersionVector before) {
        return version.origins().stream()
                .anyMatch(origin ->
                        mayBeLeased(origin) && version.get(origin) > before.get(origin) && !origin.equals(writer));
    }
}
