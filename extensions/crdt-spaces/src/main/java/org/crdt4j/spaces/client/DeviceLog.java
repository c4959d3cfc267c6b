// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.UnsentQueue;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.replica.queue.Verdicts;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * All messages of a space on a device, including those that are not stored yet. The unsent pushes among them are the queue of that space. The
 * caller holds the lock of the space's replica while it creates and uses an instance.
 */
final class DeviceLog {

    /** Up to this size a device keeps its unsent changes as they were made, even if most of their content was overwritten. */
    static final long UNSENT_BYTES = 16 << 20;

    /** The author of work that has returned to its space after a revocation. */
    static final String RETURNED = "returned";

    private final DeviceSpace loaded;
    private final Settings settings;
    private final UnsentQueue queue;
    private final List<byte[]> messages = new ArrayList<>();
    private final List<byte[]> replacements = new ArrayList<>();
    private final List<byte[]> returned = new ArrayList<>();
    private final CausalContext returnedInSnapshot;

    /* the replacements that the store gets together with those of the next step */
    private final List<byte[]> unstored = new ArrayList<>();

    DeviceLog(Store store, DeviceSpace loaded, Settings settings) {
        this.loaded = loaded;
        this.settings = settings;
        queue = ReplicaHost.of(loaded.replica()).unsent();
        Unconfirmed.Batch open = loaded.unconfirmed().batch(); // first, since it may be stored meanwhile
        Store.Log log = store.read(loaded.name(), 0);
        Store.Snapshot state = log.snapshot();
        returnedInSnapshot = state == null ? CausalContext.empty() : ReturnedEntries.read(store, loaded.name());
        messages.addAll(state == null ? List.of() : Entries.unpack(state.data()));
        log.entries().forEach(entry -> add(entry.author(), Entries.unpack(entry.data())));
        if (open != null) {
            open.runs().forEach(run -> add(run.author(), run.messages()));
        }
    }

    private void add(@Nullable String author, List<byte[]> some) {
        (LogRead.REPLACEMENTS.equals(author) ? replacements : messages).addAll(some);
        if (RETURNED.equals(author)) {
            returned.addAll(some);
        }
    }

    /** Includes initial content as it was written. A snapshot may have merged it with its edits. */
    void beginWith(List<byte[]> content) {
        messages.addAll(0, content);
    }

    /** Includes messages that the replica is about to receive. */
    void expect(List<byte[]> arriving) {
        messages.addAll(arriving);
    }

    /** Includes replacements that take earlier steps back. They are applied and stored with the next step. */
    void goBack(List<byte[]> earlier) {
        replacements.addAll(earlier);
        unstored.addAll(earlier);
    }

    /** Returns the messages with the replacements in their places. Those of the snapshot are included, since it may end with unsent pushes. */
    List<byte[]> changes() {
        return queue.replacing(replacements).apply(messages);
    }

    /** Returns what tells the changes of the user from the content around them. It can still be used after the store has deleted the space. */
    OwnChanges.Sources sources(List<byte[]> notes) {
        return new OwnChanges.Sources(changes(), notes, settings.replica(loaded.name()));
    }

    /** Issues the queue again, and changes nothing; see {@link UnsentQueue#reissue}. */
    <R> Optional<Reissued<R>> reissue(VersionVector confirmed, Verdicts<R> verdicts, Supplier<ReplicaId> replicaIds) {
        verdicts.haveReturned(eventsOfReturned());
        return queue.reissue(log(), confirmed, verdicts, replicaIds);
    }

    /**
     * Applies the result of a step to the space, and has the store record it in one commit. No reader sees a part of it.
     *
     * @param reception applies and stores the {@linkplain #expect expected} messages
     */
    void apply(Reissued<?> step, Runnable reception) {
        messages.addAll(step.additions());
        replace(step.replacements());
        reception.run();
        CausalContext older = newEventsOfReturned(step);
        for (byte[] addition : step.additions()) {
            boolean hasReturned = !older.isEmpty() && older.covers(queue.eventsOf(List.of(addition)));
            loaded.add(hasReturned ? RETURNED : null, addition);
        }
    }

    /** Returns the events of the work that has returned after a revocation, under all replica IDs that it has had. */
    CausalContext eventsOfReturned() {
        return returnedInSnapshot.join(queue.eventsOf(returned));
    }

    /* Returned work stays older than the entries before it when a step gives it a new replica ID. */
    private CausalContext newEventsOfReturned(Reissued<?> step) {
        CausalContext before = eventsOfReturned();
        MutableCausalContext after = new MutableCausalContext();
        step.moved().stream().filter(move -> before.covers(move.from())).forEach(move -> after.addAll(move.to()));
        return after.snapshot();
    }

    /** Gives the present time to the entries that are dated in the future, and returns whether there are any. They stay in their places. */
    boolean bringToThePresent(VersionVector confirmed, Predicate<ReplicaId> isOwn) {
        List<byte[]> corrected = queue.withPresentTimes(log(), confirmed, isOwn);
        if (!corrected.isEmpty()) {
            replace(corrected);
        }
        return !corrected.isEmpty();
    }

    private void replace(List<byte[]> pushes) {
        replacements.addAll(pushes);
        unstored.addAll(pushes);
        long unused = loaded.unconfirmed().receive(LogRead.REPLACEMENTS, stored -> {
            follow(unstored);
            stored.addAll(unstored);
        });
    }

    /** Gives the objects of some replacements the content that they have in this log. */
    void follow(List<byte[]> selected) {
        queue.follow(log(), selected);
    }

    /** Returns the messages, with the settings of a replica that can read them. */
    UnsentQueue.Log log() {
        return new UnsentQueue.Log(messages, replacements, settings.replica(loaded.name()));
    }
}
