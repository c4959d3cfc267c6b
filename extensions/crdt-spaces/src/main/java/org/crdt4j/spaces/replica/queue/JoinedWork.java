// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.causality.DeviceEdit.Purpose;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.error.CrdtException;
import org.crdt4j.op.OperationLog;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.upload.PushJoin;

/**
 * Joins work that several steps have set aside, so that it can be read as one. Each step has issued its part on empty objects. A merge would
 * treat the parts as concurrent, which shuffles typed characters and lets an earlier removal win over a later addition. So each part is issued
 * once more on those before it: its inserts follow theirs, and its writes replace theirs. Used once.
 */
public final class JoinedWork {

    /* No replica has this replica ID. */
    private static final ReplicaId READER = new ReplicaId(0x6372_6474_346A_0010L, 0);

    private final QueueLog log;
    private final Replays replays;
    private final Lane lane = Lane.of(Purpose.SET_ASIDE, READER);

    /** Takes an empty replica, which is not changed. */
    public JoinedWork(QueueLog log, ReplicaState empty) {
        this.log = log;
        replays = new Replays(empty, empty, log.types, List.of());
    }

    /**
     * Returns whether all objects of some work have built-in state-based types, and whether it resets no counter. Only the edits of these types
     * can be issued on another part. A reset would cancel the amounts of the earlier parts, which its user has not seen.
     */
    public static boolean canJoin(QueueLog log, List<byte[]> messages) {
        return pushesIn(log, messages)
                .flatMap(push -> QueueLog.partsOf(push).stream())
                .allMatch(part -> {
                    CrdtType<?, ?, ?> type = log.types.get(part.row().type());
                    return type != null
                            && log.types.isBuiltin(type)
                            && !(type.bottom() instanceof OperationLog<?, ?>)
                            && !log.resetsACounter(part.row());
                });
    }

    private static Stream<Message.AnyPush> pushesIn(QueueLog log, List<byte[]> messages) {
        return messages.stream().flatMap(message -> PushJoin.pushesIn(log.decode(message)).stream());
    }

    /** Returns the messages of the next part as they are after the earlier parts. A part that cannot be decoded here stays as it is. */
    public List<byte[]> next(List<byte[]> part) {
        List<QueuedEntry<Void>> entries =
                pushesIn(log, part).map(QueuedEntry<Void>::new).toList();
        try {
            entries.forEach(entry -> entry.take(replays));
            List<Message.AnyPush> pushes = new ArrayList<>();
            entries.forEach(entry -> lane.push(entry.issue(lane).keep()).ifPresent(pushes::add));
            return log.encode(pushes);
        } catch (CrdtException unreadable) {
            return part;
        } finally {
            Set<ObjectReplay> objects = new HashSet<>();
            entries.forEach(entry -> objects.addAll(entry.objects));
            objects.forEach(ObjectReplay::endPart);
        }
    }
}
