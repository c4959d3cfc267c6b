// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Capability;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.UnencodableObjects;
import org.crdt4j.replica.unreadable.KeptMessages;
import org.crdt4j.replica.unreadable.UnreadableEntry;
import org.jspecify.annotations.Nullable;

/** Collects the rows of one message. Objects that were changed together stay together; an object that is too large is sent separately. */
public final class RowBatch {

    /* A larger group of objects is split over several messages, so that no message exceeds the limit. */
    private static final int MAX_UNIT_BYTES = 16 << 20;

    /* The limit even for small rows, since the replica is locked while a message is created. */
    private static final int MAX_ROWS = 512;

    /**
     * The codecs of rows, each with its size limit.
     *
     * @param alone for an object that was changed on its own
     * @param together for an object that must share a message with others
     */
    record Codecs(Codec alone, Codec together) {

        static Codecs of(Codec codec, BatchLimits batchLimits) {
            int most = codec.limits().maxMessageBytes() / 4;
            return new Codecs(batchLimits.partCodec(codec), codec.plain().upTo(Math.min(MAX_UNIT_BYTES, most)));
        }

        int unitBytes() {
            return together.limits().maxMessageBytes();
        }
    }

    private final ReplicaState state;
    private final Codecs codecs;
    private final Request request;
    private final @Nullable VersionVector floor;
    private final BiConsumer<KeptMessages, VersionVector> sendBefore;
    private final SentGroups groups;
    private final List<Message.Row> rows = new ArrayList<>();
    private final List<ObjectEntry<?, ?, ?>> packed = new ArrayList<>();
    private final Set<ObjectEntry<?, ?, ?>> broughtAlong = new HashSet<>();
    private final Set<ObjectEntry<?, ?, ?>> entries = new HashSet<>();
    private final Set<AtomicEvents.Event> events = new LinkedHashSet<>();
    private final Set<ObjectEntry<?, ?, ?>> large = new LinkedHashSet<>();
    private final Map<ObjectEntry<?, ?, ?>, Exception> failed = new LinkedHashMap<>();
    /* apart from the rows, since a row replaces a receipt if the group is sent again */
    private final Map<ObjectEntry<?, ?, ?>, Message.Row> receipts = new LinkedHashMap<>();
    private long bytes;

    /**
     * Creates an empty batch.
     *
     * @param state holds the objects
     * @param codecs encode the rows
     * @param request the peer's version and capabilities
     * @param floor the floor that the peer already knows; null if floors cannot be sent to it
     * @param groups what earlier messages of the answer have sent
     * @param sendBefore receives the messages of unreadable objects, which the peer needs before this batch
     */
    RowBatch(
            ReplicaState state,
            Codecs codecs,
            Request request,
            @Nullable VersionVector floor,
            SentGroups groups,
            BiConsumer<KeptMessages, VersionVector> sendBefore) {
        this.groups = groups;
        this.state = state;
        this.codecs = codecs;
        this.request = request;
        this.floor = floor;
        this.sendBefore = sendBefore;
    }

    boolean isFull() {
        return !large.isEmpty() || isFull(state, codecs, rows.size() + receipts.size(), bytes);
    }

    static boolean isFull(ReplicaState state, Codecs codecs, int rows, long bytes) {
        return rows >= MAX_ROWS
                || bytes >= Math.min(state.settings().batchLimits().rowBytes(), codecs.unitBytes());
    }

    List<Message.Row> rows() {
        return receipts.isEmpty()
                ? rows
                : Stream.concat(rows.stream(), receipts.values().stream()).toList();
    }

    /** Returns the objects of the rows. */
    List<ObjectEntry<?, ?, ?>> packed() {
        return List.copyOf(packed);
    }

    /** Returns the objects that were only added because they were changed together with others. */
    Set<ObjectEntry<?, ?, ?>> broughtAlong() {
        return broughtAlong;
    }

    /** Returns the objects that were left out because they are too large. */
    Set<ObjectEntry<?, ?, ?>> large() {
        return large;
    }

    /** Returns the objects that could not be encoded, with the failures. */
    Map<ObjectEntry<?, ?, ?>, Exception> failed() {
        return failed;
    }

    /** Whether an added object was left out. */
    boolean lacks(ObjectEntry<?, ?, ?> entry) {
        return large.contains(entry) || failed.containsKey(entry);
    }

    /** Whether an object was added, by itself or with its group. */
    boolean contains(ObjectEntry<?, ?, ?> entry) {
        return entries.contains(entry);
    }

    void add(ObjectEntry<?, ?, ?> listed) {
        ObjectEntry<?, ?, ?> entry = state.objects().inPlaceOf(listed);
        if (contains(entry)) {
            return;
        }
        if (!state.settings().rules().travelTogether()
                || state.history().atomic().isEmpty()
                || groups.isSplit(entry)) {
            put(entry, codecs.alone);
            return;
        }
        AtomicEvents.Unit unit = state.history().atomic().unit(entry.name(), request.since());
        if (unit.names().size() > 1) {
            state.objects().get(entry.name()); // its group would unpack it anyway, and send it beside its copy
            put(state.objects().inPlaceOf(entry), codecs.together);
        } else {
            put(entry, codecs.alone);
            if (!state.objects().hasEntry(entry.name())) {
                return; // it stays packed
            }
        }
        events.addAll(unit.events());
        for (String name : unit.names()) {
            if (bytes >= codecs.unitBytes()) {
                groups.split(unit.names());
                break;
            }
            state.objects().named(name).forEach(this::bringAlong);
        }
    }

    /** Lists an object in its range: by a receipt if an earlier message has brought it along, otherwise as {@link #add} does. */
    void list(ObjectEntry<?, ?, ?> entry) {
        if (!groups.contains(entry)) {
            add(entry);
        } else if (!contains(entry)) {
            addReceipt(entry);
        }
    }

    /** Lists an object that the peer gets by other messages. The peer accepts this batch only if these have arrived. */
    void addReceipt(ObjectEntry<?, ?, ?> entry) {
        receipts.put(entry, above(entry, entry.receipt(state.codec())));
    }

    /** Records that the groups of this batch are sent. */
    void noteSent() {
        if (!events.isEmpty()) {
            broughtAlong.forEach(groups::add);
        }
    }

    private void bringAlong(ObjectEntry<?, ?, ?> entry) {
        if (!request.isMet(entry) && put(entry, codecs.together)) {
            broughtAlong.add(entry);
        }
    }

    /* returns whether it was included */
    private boolean put(ObjectEntry<?, ?, ?> entry, Codec codec) {
        if (!entries.add(entry)) {
            return !lacks(entry);
        }
        receipts.remove(entry);
        Message.Row row = row(entry, codec);
        if (row == null) {
            return false;
        }
        rows.add(row);
        packed.add(entry);
        bytes += row.content().length;
        return true;
    }

    private Message.@Nullable Row row(ObjectEntry<?, ?, ?> entry, Codec codec) {
        if (entry instanceof UnreadableEntry unreadable && !unreadable.isWhole()) {
            if (unreadable.messages().hasPieces() && !request.allows(Capability.PIECES)) {
                failed.put(entry, UnencodableObjects.tooLarge(entry));
                return null;
            }
            sendBefore.accept(unreadable.messages(), request.since());
            return unreadable
                    .messages()
                    .receipt(entry.type().name(), entry.clock().vector(), state.codec());
        }
        try {
            /* a group is only split if necessary */
            if (codec == codecs.together || !entry.isTooLarge(request.since())) {
                return above(entry, entry.row(request.since(), codec));
            }
            large.add(entry);
        } catch (LimitExceededException tooLarge) {
            large.add(entry);
        } catch (Exception failure) { // a failing application value must not block the other objects
            failed.put(entry, failure);
        }
        return null;
    }

    private Message.Row above(ObjectEntry<?, ?, ?> entry, Message.Row row) {
        VersionVector reflected = state.received().floor().join(entry.floor());
        return floor == null || floor.covers(reflected) ? row : row.above(reflected);
    }

    Message.@Nullable AtomicGroups links() {
        return state.history().atomic().isEmpty()
                ? null
                : new Message.AtomicGroups(
                        state.received().shorten(request.since(), request.since()),
                        AtomicEvents.spanning(eventsOnPresentObjects()));
    }

    /* the name of a dropped object must not live on in messages and snapshots */
    private List<AtomicEvents.Event> eventsOnPresentObjects() {
        List<AtomicEvents.Event> present = new ArrayList<>(events.size());
        for (AtomicEvents.Event event : events) {
            List<String> names = event.names().stream()
                    .filter(name -> state.objects().get(name) != null)
                    .toList();
            present.add(
                    names.size() == event.names().size()
                            ? event
                            : new AtomicEvents.Event(event.origin(), event.last(), names));
        }
        return present;
    }
}
