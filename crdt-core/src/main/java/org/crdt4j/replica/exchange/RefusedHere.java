// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.platform.Logger;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.RefusalNotice;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.sync.Replies;

/** The events that this replica has refused, and the notices for their writers. Guarded by the replica's lock. */
public final class RefusedHere {

    /* A notice is the reply to the refused message. It is also kept while its events are missing, for transports that have no replies. */

    private static final int MAX_OBJECTS = 32;

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");
    private static final String WARNING =
            "replica {0}: changes of {1} wait, with the rest of their transactions, because an earlier change"
                    + " was refused here: {2}. They take effect when that change is accepted, so give this replica the limits and classes of its peers";

    /* the events on an object that were refused, by themselves or with their transaction */
    private record Obstacle(VersionVector events, String reason, boolean isLogged) {}

    private final ReplicaState state;
    private final Replies replies;
    private final Map<String, RefusalNotice> byObject = new BoundedMap<>(MAX_OBJECTS);
    private final Map<String, Obstacle> obstacles = new BoundedMap<>(MAX_OBJECTS);

    public RefusedHere(ReplicaState state, Replies replies) {
        this.state = state;
        this.replies = replies;
    }

    /** Records the refused parts of a message, and returns the notices for its sender. */
    List<byte[]> add(Message message, List<Refusal> refusals) {
        Map<String, CrdtException> reasons = new LinkedHashMap<>();
        for (int index = 0; index < refusals.size() && reasons.size() < MAX_OBJECTS; index++) {
            reasons.putIfAbsent(
                    refusals.get(index).object(), refusals.get(index).reason());
        }
        List<RefusalNotice> notices = new ArrayList<>();
        reasons.forEach((object, reason) -> add(message, object, reason).ifPresent(notices::add));
        return encode(notices);
    }

    /** Records a message that was refused as a whole, and so has no replies. */
    void add(Message message, CrdtException reason) {
        if (message instanceof Message.AnyPush push) {
            var unused = add(message, push.parts().get(0).row().name(), reason);
        }
    }

    private Optional<RefusalNotice> add(Message message, String object, CrdtException reason) {
        VersionVector events = missing(object, eventsOn(object, message));
        Optional<RefusalNotice.Kind> kind = RefusalNotice.Kind.of(reason);
        if (events.isEmpty() || kind.isEmpty()) {
            return Optional.empty();
        }
        RefusalNotice earlier = byObject.remove(object);
        VersionVector all = earlier == null ? events : events.join(missing(object, earlier.events()));
        String text = String.valueOf(reason.getMessage());
        byObject.put(object, new RefusalNotice(state.id(), object, all, kind.get(), text));
        addObstacles(message, object, text);
        return Optional.of(new RefusalNotice(state.id(), object, events, kind.get(), text));
    }

    private void addObstacles(Message message, String refused, String reason) {
        List<String> objects =
                message instanceof Message.AtomicPush push ? push.event().names() : List.of(refused);
        for (String object : objects.subList(0, Math.min(objects.size(), MAX_OBJECTS))) {
            Obstacle earlier = obstacles.get(object);
            if (earlier == null || missing(object, earlier.events).isEmpty()) {
                obstacles.put(object, new Obstacle(eventsOn(object, message), reason, false));
            }
        }
    }

    /** Logs once for each object that a push waits while an earlier change of that object is refused. */
    void noteWaiting(Message.AnyPush push) {
        if (obstacles.isEmpty()) {
            return;
        }
        for (Message.Part part : push.parts()) {
            String object = part.row().name();
            Obstacle obstacle = obstacles.get(object);
            if (obstacle != null
                    && !obstacle.isLogged
                    && !missing(object, obstacle.events).isEmpty()) {
                obstacles.put(object, new Obstacle(obstacle.events, obstacle.reason, true));
                LOGGER.log(
                        Logger.Level.WARNING,
                        WARNING,
                        state.id(),
                        PrintableText.escape(ObjectNames.quoted(object)),
                        PrintableText.escape(obstacle.reason));
            }
        }
    }

    /** Returns the notices for a peer that has some of the refused events. An export, which is made for the empty version, gets all. */
    public List<byte[]> noticesFor(VersionVector seen) {
        if (byObject.isEmpty()) {
            return List.of();
        }
        byObject.replaceAll((object, notice) -> new RefusalNotice(
                notice.by(), object, missing(object, notice.events()), notice.kind(), notice.reason()));
        byObject.values().removeIf(notice -> notice.events().isEmpty());
        return encode(byObject.values().stream()
                .filter(notice -> seen.isEmpty()
                        || notice.events().origins().stream()
                                .anyMatch(writer ->
                                        seen.covers(writer, notice.events().get(writer))))
                .toList());
    }

    private static VersionVector eventsOn(String object, Message message) {
        Map<ReplicaId, Long> latest = new HashMap<>();
        DotConsumer raise = (writer, event) -> latest.merge(writer, event, Math::max);
        for (Message.AnyPush push : pushesIn(message)) {
            push.parts().stream()
                    .filter(part -> part.row().name().equals(object))
                    .forEach(part -> raise.accept(push.origin(), part.last()));
        }
        rowsIn(message).stream()
                .filter(row -> row.name().equals(object))
                .forEach(row -> row.clock().forEach(raise));
        return VersionVector.copyOf(latest);
    }

    private static List<Message.AnyPush> pushesIn(Message message) {
        if (message instanceof Message.Events events) {
            return events.events();
        }
        return message instanceof Message.AnyPush push ? List.of(push) : List.of();
    }

    private static List<Message.Row> rowsIn(Message message) {
        if (message instanceof Message.Rows rows) {
            return rows.rows();
        } else if (message instanceof Message.RangeRows rows) {
            return rows.rows();
        }
        return message instanceof Message.Piece piece ? List.of(piece.row()) : List.of();
    }

    /* returns the events that are not reflected on an object */
    private VersionVector missing(String object, VersionVector events) {
        List<ObjectEntry<?, ?, ?>> entries = state.objects().named(object);
        Map<ReplicaId, Long> missing = new HashMap<>();
        events.forEach((writer, event) -> {
            if (!state.received().covers(writer, event)
                    && entries.stream().noneMatch(entry -> entry.clock().covers(writer, event))) {
                missing.put(writer, event);
            }
        });
        return VersionVector.copyOf(missing);
    }

    private List<byte[]> encode(List<RefusalNotice> notices) {
        List<byte[]> messages = new ArrayList<>();
        for (RefusalNotice notice : notices) {
            try {
                messages.add(replies.encode(notice.toMessage()));
            } catch (LimitExceededException noRoom) { // a very low limit on messages must not fail the exchange
                byObject.remove(notice.object());
            }
        }
        return messages;
    }
}
