// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.RightsRule;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.compaction.Automation;
import org.crdt4j.replica.compaction.TraceWarning;
import org.crdt4j.replica.inspect.HeapSize;
import org.crdt4j.replica.listen.ObjectImage;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.message.RowFilter;
import org.crdt4j.replica.message.StableForm;
import org.crdt4j.replica.past.Restoring;
import org.crdt4j.replica.rights.Reclaiming;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.sync.Replies;
import org.crdt4j.replica.unreadable.UnreadableObjects;
import org.crdt4j.replica.upload.EmptyEvents;
import org.crdt4j.replica.upload.PushJoin;
import org.crdt4j.replica.upload.UploadCheck;
import org.crdt4j.replica.upload.Uploads;
import org.crdt4j.replica.upload.ValueSizes;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.replica.write.Updates;

/**
 * What crdt-spaces needs to keep the changes of a replica in a shared log, to take them from clients that it does not trust, and to go back in
 * that log. The replica must have no storage. Thread-safe.
 */
@InternalApi
public final class ReplicaLog {

    private static final int JOINED_BYTES = 1 << 20;
    private static final int LEAST_PART_BYTES = 1 << 10;

    private final Replica replica;
    private final ReplicaState state;
    private final ReplicaLock lock;
    private final Updates updates;
    private final UnreadableObjects unreadable;
    private final Automation automation;
    private final Function<byte[], Reaction> reception;
    private final Uploads uploads;

    ReplicaLog(
            Replica replica,
            ReplicaState state,
            ReplicaLock lock,
            Updates updates,
            UnreadableObjects unreadable,
            Automation automation,
            Function<byte[], Reaction> reception,
            Uploads uploads) {
        this.replica = replica;
        this.state = state;
        this.lock = lock;
        this.updates = updates;
        this.unreadable = unreadable;
        this.automation = automation;
        this.reception = reception;
        this.uploads = uploads;
    }

    /** Returns the log of a replica. It has no state, and need not be kept. */
    public static ReplicaLog of(Replica replica) {
        return replica.log();
    }

    /**
     * Hands each local event to a log under the lock that applies it. Both arguments must be quick, and must not wait for another thread.
     *
     * @param events gets each event after it was applied; it must not use the replica
     * @param changeEnded runs at the end of each change, also of one that has failed or has made no event; it may use the replica
     */
    @InternalApi
    public void attach(Consumer<LocalEvent> events, Runnable changeEnded) {
        updates.setLog(events, changeEnded);
    }

    /** Runs several calls of the replica as one change, so that no other change comes between them. Listeners hear them as changes of a peer. */
    @InternalApi
    public <R> R atomically(Supplier<R> calls) {
        return lock.changing(calls, true);
    }

    /** Returns the last event of an origin that some messages contain or build on, or 0. Takes no lock, and decodes no content. */
    @InternalApi
    public long lastEventOf(ReplicaId origin, List<byte[]> messages) {
        long last = 0;
        for (byte[] bytes : messages) {
            Message message = decode(bytes);
            last = Math.max(last, PushJoin.headerOf(message).get(origin));
            for (Message.AnyPush push : PushJoin.pushesIn(message)) {
                last = push.origin().equals(origin) ? Math.max(last, push.last()) : last;
            }
        }
        return last;
    }

    /** Returns the replicas that have rights in any bounded counter. Visits all objects, under the lock. */
    @InternalApi
    public Set<ReplicaId> ownersOfRights() {
        return lock.reading(() -> Reclaiming.owners(state.objects()));
    }

    /**
     * Joins consecutive pushes of one origin on the same few objects into one push. Takes no lock, and calls no code of the application: pushes with its classes or
     * types stay as they are.
     *
     * @param messages any messages; no peer may depend on a part of a run
     * @return messages with the same effect, without the states in between
     */
    public List<byte[]> join(List<byte[]> messages) {
        if (messages.size() < 2) {
            return messages;
        }
        List<byte[]> joined = new ArrayList<>();
        List<Message.AnyPush> run = new ArrayList<>();
        for (byte[] bytes : messages) {
            if (decode(bytes) instanceof Message.AnyPush push) {
                run.add(push);
            } else {
                moveJoined(run, joined);
                joined.add(bytes);
            }
        }
        moveJoined(run, joined);
        return joined;
    }

    private void moveJoined(List<Message.AnyPush> run, List<byte[]> target) {
        int most = Math.min(JOINED_BYTES, state.codec().limits().maxMessageBytes());
        for (Message.AnyPush push :
                PushJoin.ofLibrary(state.codec().limits(), unreadable.types()).join(run, most)) {
            target.add(state.codec().encode(MessageFormat.INSTANCE, push));
        }
        run.clear();
    }

    private Message decode(byte[] message) {
        return state.codec().decode(MessageFormat.INSTANCE, message);
    }

    /** Says that all beyond a version came from an export, so that its leases count from the times of their writes. */
    public void imported(VersionVector before) {
        replica.imported(before);
    }

    /**
     * Says that the replica was filled from a log, so that its leases count from the times of their writes.
     *
     * @param lastCommitMillis the time of the last entry of the log, or {@link Long#MAX_VALUE} if it is not known
     */
    @InternalApi
    public void loaded(long lastCommitMillis) {
        lock.reading(() -> {
            replica.expiry.resume(DotCover.NONE, lastCommitMillis);
            return true;
        });
    }

    /**
     * Records the age of the changes whose writer has ended before it could, so that their time to live does not begin again.
     *
     * @param madeBy returns a time by which all changes were made, if it knows one. It is called without the lock, and only if it is needed
     */
    @InternalApi
    public void recordAges(Supplier<OptionalLong> madeBy) {
        if (lock.reading(replica.expiry::hasUnrecordedAges)) {
            madeBy.get()
                    .ifPresent(millis -> lock.changing(() -> {
                        replica.expiry.recordAges(millis);
                        replica.objects.finishUpdate();
                        return true;
                    }));
        }
    }

    /**
     * Returns the milliseconds before which nothing expires, or {@link Long#MAX_VALUE} if nothing can expire. Unlike other methods, it may be
     * called by the log that gets an event.
     */
    @InternalApi
    public long millisUntilExpiry() {
        synchronized (lock.lock) {
            return replica.expiry.millisUntilDue();
        }
    }

    /**
     * Keeps the replicas of a builder from deleting expired objects and from bringing their content back. A server takes no notes from its
     * clients, so it could not tell that two of them have brought back the same content.
     */
    @InternalApi
    public static ReplicaBuilder ofClient(ReplicaBuilder settings) {
        settings.expiresObjects = false;
        return settings;
    }

    /** Returns the wall clock of some settings. */
    @InternalApi
    public static Clock clock(ReplicaBuilder settings) {
        return settings.time;
    }

    /** Returns the times to live of some settings, by prefix. */
    @InternalApi
    public static Map<String, Duration> timesToLive(ReplicaBuilder settings) {
        return Map.copyOf(settings.timesToLive);
    }

    /** Says which replicas this one continues without loss. The undo history of a handle ends when it meets a replica with another number. */
    public void setLineage(int number) {
        lock.changing(() -> {
            state.identity().setMoves(number);
            return true;
        });
    }

    /** Sets which identities get the rights of bounded counters that this replica creates or transfers. */
    @InternalApi
    public void setRightsRule(RightsRule rule) {
        state.identity().setRightsRule(rule);
    }

    /** Measures the heap that the replica's data takes, without its listeners and its fixed parts. Visits all of it, under the lock. */
    public long heap() {
        return lock.reading(() -> HeapSize.of(state));
    }

    /** Marks the replicas of a builder as those of a host, which calls {@link #forget} and {@link #warnOfTraces} for them. */
    public static ReplicaBuilder hosted(ReplicaBuilder settings) {
        settings.role = ReplicaBuilder.Role.HOSTED;
        return settings;
    }

    /** Like {@link ReplicaBuilder#random}, whose parameter has a type that Android lacks. */
    @InternalApi
    public static ReplicaBuilder withIdentities(ReplicaBuilder settings, Supplier<ReplicaId> identities) {
        settings.identities = identities;
        return settings;
    }

    /** Like {@link #hosted}, for a short-lived copy of a replica. It does not report late changes again. */
    public static ReplicaBuilder copy(ReplicaBuilder settings) {
        settings.role = ReplicaBuilder.Role.COPY;
        return settings;
    }

    /**
     * Drops the traces that are old enough, if the application has chosen to forget.
     *
     * @param mayWrite whether the replica may make the events that record the age of traces and remove them. Some replica of the log has to, at intervals
     */
    public void forget(boolean mayWrite) {
        if (automation.forgets()) {
            lock.changing(() -> {
                automation.compactor().forget(mayWrite);
                return replica.objects.finishUpdate();
            });
        }
    }

    /** Returns the events whose traces may be dropped, because the application has chosen to forget and they are old enough. */
    public VersionVector forgottenEvents() {
        return lock.reading(() -> state.forgotten().events());
    }

    /**
     * Lets empty objects stay beyond the retention, so that a peer which has missed their deletion gets only them instead of all objects.
     * Those with only {@linkplain #forgottenEvents forgotten events} are dropped all the same.
     *
     * @param most if more are past the retention, all of them are dropped
     */
    public void keepEmptyObjects(int most) {
        lock.reading(() -> {
            state.keepEmptyObjects(most);
            return true;
        });
    }

    /** Logs a warning if traces of removed data are kept, and outweigh the live data many times; returns whether it did. Visits all data. */
    public boolean warnOfTraces() {
        return !automation.forgets() && lock.reading(() -> TraceWarning.warn(replica.name(), state));
    }

    /** Returns how long a silent replica holds up compaction with some settings; empty if they switch it off. */
    public static Optional<Duration> compactionPatience(ReplicaBuilder settings) {
        return settings.compactsAutomatically
                ? Optional.of(Duration.ofMillis(settings.patienceMillis))
                : Optional.empty();
    }

    /**
     * Returns the whole state with only some of the application's objects, to split a log. The receiver must be empty, and must never get the
     * other objects.
     *
     * @throws CrdtException if an object cannot be read here
     */
    public Iterator<byte[]> messagesOf(Predicate<String> names) {
        List<Refusal> kept = replica.unreadable();
        if (!kept.isEmpty()) {
            throw kept.get(0).reason(); // its messages cannot be told from those of other objects
        }
        RowFilter filter = new RowFilter(name -> ObjectNames.isInternal(name) || names.test(name));
        Iterator<byte[]> whole = replica.messagesSince(VersionVector.empty());
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(whole, Spliterator.ORDERED), false)
                .flatMap(bytes -> Stream.ofNullable(filter.apply(decode(bytes))))
                .map(message -> state.codec().encode(MessageFormat.INSTANCE, message))
                .iterator();
    }

    /** Returns the sorted names of the application's objects in some messages. Takes no lock, and decodes no content. */
    public Set<String> objectsIn(List<byte[]> messages) {
        Set<String> names = new TreeSet<>();
        for (byte[] bytes : messages) {
            rowsIn(decode(bytes)).forEach(row -> names.add(row.name()));
        }
        names.removeIf(name -> ObjectNames.isInternal(name) || name.equals(EmptyEvents.OBJECT));
        return names;
    }

    private static List<Message.Row> rowsIn(Message message) {
        if (message instanceof Message.Rows rows) {
            return rows.rows();
        } else if (message instanceof Message.RangeRows range) {
            return range.rows();
        } else if (message instanceof Message.Piece piece) {
            return List.of(piece.row());
        }
        return PushJoin.pushesIn(message).stream()
                .flatMap(push -> push.parts().stream())
                .map(Message.Part::row)
                .toList();
    }

    /**
     * Receives trusted messages, such as those of a log, whatever their timestamps are: a wrong clock must not keep data from being loaded.
     *
     * @throws CrdtException if a message or an object in it is refused; the replica then lacks changes, and should be discarded
     */
    public void replay(List<byte[]> messages) {
        lock.changing(() -> receive(messages), true);
    }

    /** Like {@link Replica#receive} for a trusted message, whatever its timestamps are. The reaction says whether all of it was applied. */
    public Reaction replayOne(byte[] message) {
        return lock.changing(() -> receiveOne(message), true);
    }

    /** Lets an empty replica count the events of a version as received, and their content as removed, so that it takes the changes after them. */
    public void skipTo(VersionVector version) {
        Message end = new Message.Advance(new Message.AnswerId(state.id(), 1), 0, VersionVector.empty(), version);
        replay(List.of(state.codec().encode(MessageFormat.INSTANCE, end)));
    }

    /** Like {@link #replayOne} for a message of an export. It puts back text that was typed beside compacted text, as its author would. */
    public Reaction importOne(byte[] message) {
        return replica.importing(() -> receiveOne(message));
    }

    private Reaction receiveOne(byte[] message) {
        Reaction[] reaction = new Reaction[1];
        state.settings().clock().acceptingAnyTime(() -> reaction[0] = reception.apply(message));
        return reaction[0];
    }

    private List<byte[]> receive(List<byte[]> messages) {
        state.settings().clock().acceptingAnyTime(() -> {
            for (byte[] message : messages) {
                List<Refusal> refusals = reception.apply(message).refusals();
                if (!refusals.isEmpty()) {
                    throw refusals.get(0).reason();
                }
            }
        });
        return messages;
    }

    /**
     * Returns what a server lacks, for its {@link #receiveWhole}. These are the changes as they were made if they are still known. Otherwise they
     * are made of the present state. A transaction is spread over several parts only if that exceeds {@code wholeBytes}.
     *
     * <p>This may make events: it gives the present time to unsent writes from the future, and numbers the parts of a large state. So send
     * the parts only once all events so far are stored. The replica should have an endless retention, since it forgets the removals of an object
     * that it drops.
     *
     * @param seen the version of the server
     * @param maxBytes the size of a part, at least 1,024.
     * @param wholeBytes the size up to which a part grows to keep transactions whole. It is exceeded only by what cannot be divided: one value,
     *     the names of the removed elements of a sequence, or the state of an operation-based object
     * @param stored supplies the messages of the replica's own log, oldest first, or none; called under the lock, and only if the recent
     *     changes in memory do not suffice
     * @return the parts, to be received in this order; each is an upload of its own. Empty if there is nothing to send
     */
    public List<byte[]> upload(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        int most = largestPart(maxBytes, wholeBytes);
        return atomically(() -> uploads.since(state.received().complete(seen), maxBytes, most, stored));
    }

    /** Like {@link #upload}, but always made of the present state, so that values which were removed or overwritten are not sent. */
    public List<byte[]> uploadOfState(VersionVector seen, int maxBytes, int wholeBytes) {
        int most = largestPart(maxBytes, wholeBytes);
        return atomically(() -> uploads.ofState(state.received().complete(seen), maxBytes, most));
    }

    /** Like {@link #upload}, but no changes are joined, so that a server can refuse single ones. Empty if they are known only as a state. */
    @InternalApi
    public List<byte[]> uploadAsMade(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        int most = largestPart(maxBytes, wholeBytes);
        return atomically(() -> uploads.asMade(state.received().complete(seen), maxBytes, most, stored));
    }

    private int largestPart(int maxBytes, int wholeBytes) {
        if (maxBytes < LEAST_PART_BYTES) {
            throw new IllegalArgumentException("a part needs at least " + LEAST_PART_BYTES + " bytes: " + maxBytes);
        }
        return Math.max(maxBytes, Math.min(wholeBytes, state.codec().limits().maxMessageBytes()));
    }

    /** Like the other form, for a replica whose own log is not at hand. */
    public List<byte[]> upload(VersionVector seen, int maxBytes) {
        return upload(seen, maxBytes, maxBytes, List::of);
    }

    /**
     * Applies an upload completely, or refuses it before anything has changed. Nothing of it is left waiting. Events that are here already are
     * skipped.
     *
     * @param messages parts that {@link #upload} has returned
     * @param mayWrite whether the sender may write as a replica; called under the lock, also for uploads that are then refused
     * @return the messages to append to the log; empty if nothing was new
     * @throws org.crdt4j.error.DuplicateReplicaException if it writes as another replica
     * @throws org.crdt4j.error.IncompatibleTypeException if it has a type or a class that is not registered here
     * @throws org.crdt4j.error.LimitExceededException if it exceeds the limits of the codec, or has a time that is too far ahead
     * @throws CrdtException if it is damaged, has anything but changes of the application's objects, or needs events that are not here
     */
    public List<byte[]> receiveWhole(List<byte[]> messages, Predicate<ReplicaId> mayWrite) {
        return receiveWhole(messages, mayWrite, accepted -> {});
    }

    /**
     * Like the other form, and passes on what is new before any other thread can see it.
     *
     * @param log gets the messages that are returned, unless there are none; called under the lock
     */
    public List<byte[]> receiveWhole(List<byte[]> messages, Predicate<ReplicaId> mayWrite, Consumer<List<byte[]>> log) {
        Objects.requireNonNull(mayWrite, "mayWrite");
        return lock.changing(
                () -> {
                    List<byte[]> accepted = receive(checked(messages, mayWrite));
                    if (!accepted.isEmpty()) {
                        log.accept(accepted);
                    }
                    return accepted;
                },
                true);
    }

    /**
     * Returns by how many bytes an upload would make the values of its objects smaller, which is negative if they would grow. It changes
     * nothing, visits the whole of these objects under the lock, and throws like {@link #receiveWhole}.
     */
    public long bytesFreedBy(List<byte[]> upload, Predicate<ReplicaId> mayWrite) {
        return lock.reading(() -> ValueSizes.freedBy(checked(upload, mayWrite), state, unreadable));
    }

    /** Throws like {@link #receiveWhole}, but changes nothing. Returns the messages with what is new in an upload. */
    @InternalApi
    public List<byte[]> check(byte[] upload, Predicate<ReplicaId> mayWrite) {
        return lock.reading(() -> checked(List.of(upload), mayWrite));
    }

    /** Returns the events of an upload that have a type or a class which is not known here. */
    @InternalApi
    public CausalContext unreadableIn(byte[] upload) {
        return lock.reading(() -> new UploadCheck(state, unreadable, origin -> false).unreadableIn(upload));
    }

    /** Returns the last event of each origin in an upload. Takes no lock, and decodes no content. */
    public VersionVector lastEventsIn(List<byte[]> upload) {
        Map<ReplicaId, Long> last = new HashMap<>();
        for (byte[] bytes : upload) {
            UploadCheck.checkPlain(bytes);
            PushJoin.pushesIn(decode(bytes)).forEach(push -> last.merge(push.origin(), push.last(), Math::max));
        }
        return VersionVector.copyOf(last);
    }

    /**
     * What a client lacks.
     *
     * @param version exactly the events that the client has of this replica once it has received the messages
     */
    @InternalApi
    public record Download(List<byte[]> messages, VersionVector version) {}

    /** Returns {@link Replica#deltasSince} and the version of the same moment. */
    public Download download(VersionVector seen) {
        return download(seen, bytes -> true).orElseThrow();
    }

    /**
     * Like the other form, but gives up if the messages grow too large.
     *
     * @param fits is asked after each message, under the lock, with the size of all messages so far
     */
    public Optional<Download> download(VersionVector seen, LongPredicate fits) {
        return lock.changing(() -> {
            Optional<List<byte[]>> messages = seen.covers(state.version())
                    ? Optional.of(List.of())
                    : replica.messagesUnderLock(seen, Replies::deltas, fits);
            return messages.map(all -> new Download(all, state.version()));
        });
    }

    /**
     * Passes on the messages of a download in a form whose bytes stay the same in later downloads, as far as the objects do. Takes no lock.
     *
     * @param parts gets the parts of that form, in order
     */
    public void toStableForm(Iterator<byte[]> messages, Consumer<byte[]> parts) {
        StableForm.write(messages, state.codec(), parts);
    }

    /** Returns the messages that {@link #toStableForm} was given. Takes no lock. */
    public List<byte[]> fromStableForm(Iterator<byte[]> parts) {
        return StableForm.read(parts, state.codec());
    }

    List<byte[]> checked(List<byte[]> messages, Predicate<ReplicaId> mayWrite) {
        try {
            return new UploadCheck(state, unreadable, mayWrite).accepted(messages);
        } catch (CrdtException refusal) {
            state.counters().refused(refusal);
            throw refusal;
        }
    }

    /**
     * Returns the reports that lead from the objects here to those of an earlier or later replica of the same log, sorted by name.
     *
     * @throws CrdtException if one of them has an object that cannot be read
     */
    public List<ObjectChange<?>> changesUntil(Replica other) {
        List<ObjectChange<?>> changes = new ArrayList<>();
        VersionVector version = other.version();
        ObjectImage.differing(images(replica, any -> true), images(other, any -> true))
                .forEach((was, is) -> was.changesUntil(is)
                        .forEach(change -> changes.add(new ObjectChange<>(was.name(), change, false, version))));
        return changes;
    }

    private static List<ObjectImage<?, ?, ?>> images(Replica replica, Predicate<String> names) {
        for (Refusal unreadable : replica.unreadable()) {
            if (names.test(unreadable.object())) {
                throw unreadable.reason();
            }
        }
        return replica.objects.images().stream()
                .filter(image -> names.test(image.name()))
                .toList();
    }

    /** Returns the names of those among some objects whose types {@link #restore} does not support. */
    public List<String> withoutWayBack(Predicate<String> names) {
        return images(replica, names).stream()
                .filter(image -> !Restoring.supports(image.live()))
                .map(ObjectImage::name)
                .toList();
    }

    /**
     * Gives objects the values that they have at an earlier replica of the same log, as one event. If it throws, nothing is changed.
     *
     * @param names selects the objects
     * @throws UnsupportedOperationException if some differ whose types have no way back; the message names them
     * @throws CrdtException if one cannot be read
     */
    public void restore(Replica earlier, Predicate<String> names) {
        List<ObjectImage<?, ?, ?>> wanted = images(earlier, names);
        replica.update(tx -> {
            List<String> impossible = new ArrayList<>();
            ObjectImage.differing(images(replica, names), wanted).forEach((is, was) -> {
                try {
                    Crdt<?, ?> then = was.live();
                    if (tx.object(is.name(), is.type()).read(live -> Restoring.mayDiffer(live, then))) {
                        tx.object(is.name(), is.type()).update(live -> Restoring.restore(live, then));
                    }
                } catch (Restoring.Impossible noWayBack) {
                    impossible.add("'" + is.name() + "' (" + is.type().name() + ")");
                }
            });
            if (!impossible.isEmpty()) {
                throw new UnsupportedOperationException(
                        "nothing was restored, since these objects have changed and their" + " types cannot go back: "
                                + String.join(", ", impossible) + ". Leave them out by name");
            }
        });
    }

    /**
     * Removes, by events, what objects keep of content that is no longer visible: tombstones with keys and elements, overruled writes, and the
     * marks of removed text. An older write that arrives afterwards is no longer overruled by these tombstones.
     */
    public void removeTraces() {
        replica.objects.removeTraces();
    }
}
