// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;
import org.crdt4j.spaces.replica.initial.InitialEvents;

/** Chooses how each object is taken through a step, and keeps its replay. Not thread-safe. */
final class Replays {

    private final ReplicaState atServer;
    private final ReplicaState live;
    private final KnownTypes types;
    private final Codec codec;
    private final Map<List<String>, Message.Push> otherDefaults = new HashMap<>();
    private final Map<List<String>, ObjectReplay> byObject = new HashMap<>();

    /**
     * Takes a replica without the entries, which is not changed, and the one that has them.
     *
     * @param otherDefaults the initial content on which entries were made, and which the device has withdrawn
     */
    Replays(ReplicaState atServer, ReplicaState live, KnownTypes types, List<Message.Push> otherDefaults) {
        this.atServer = atServer;
        this.live = live;
        this.types = types;
        codec = live.codec();
        otherDefaults.forEach(content -> this.otherDefaults.put(keyOf(content.row()), content));
    }

    private static List<String> keyOf(Message.Row row) {
        return List.of(row.name(), row.type());
    }

    /** Returns whether the edits of the object of a row were made on initial content that is withdrawn. */
    boolean hasOtherDefaults(Message.Row row) {
        return otherDefaults.containsKey(keyOf(row));
    }

    /** Returns the replay of the object of a row. */
    ObjectReplay of(Message.Row row) {
        return byObject.computeIfAbsent(keyOf(row), key -> {
            CrdtType<?, ?, ?> type = types.get(row.type());
            ObjectEntry<?, ?, ?> now = live.objects().get(row.name(), row.type());
            return type == null || (now != null && !now.isReadable())
                    ? new UnchangedReplay(type, codec, hasOtherDefaults(row))
                    : create(row, type);
        });
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the deltas of an operation-based object are logs
    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectReplay create(Message.Row row, CrdtType<T, D, C> type) {
        /* An empty object of the replica would take the events in its version for removed ones. */
        Supplier<ObjectEntry<T, D, C>> empty =
                () -> ObjectEntry.of(row.name(), type, InitialEvents.context(atServer.id(), 0));
        ObjectEntry<?, ?, ?> found = atServer.objects().get(row.name(), row.type());
        ObjectEntry<T, D, C> base = found == null ? atServer.objects().prepare(row.name(), type) : found.as(type);
        Message.Push defaults = otherDefaults.get(keyOf(row));
        if (type.bottom() instanceof OperationLog<?, ?>) {
            return base.hold(object -> new OperationsReplay(
                    row.name(), type, types.isBuiltin(type), (OperationObject<?, ?, ?, ?>) object, codec));
        } else if (!isReissuable(type, types)) {
            return new UnchangedReplay(type, codec, defaults != null);
        }
        return defaults == null
                ? StoreReplay.on(base, empty, codec)
                : StoreReplay.onOtherDefaults(base, defaults, empty, codec);
    }

    /** A type of the application may use the built-in stores, and still keep dots or running totals in their values. */
    static boolean isReissuable(CrdtType<?, ?, ?> type, KnownTypes types) {
        return types.isBuiltin(type) && (type.bottom() instanceof Causal<?> || type.bottom() instanceof Reissuable<?>);
    }
}
