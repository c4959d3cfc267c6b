// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit.Purpose;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;

/**
 * All edits of an object's initial content as one entry, for a log that has them only as a part of a state. Such edits have no places in the
 * log that could be emptied, so the caller deletes the object before it issues them again.
 */
public final class StateEntry {

    private final Message.Push defaults;
    private final CausalContext events;
    private final Message.Row state;

    private StateEntry(Message.Push defaults, CausalContext events, Message.Row state) {
        this.defaults = defaults;
        this.events = events;
        this.state = state;
    }

    /** Takes the edits of an object that has nothing else beside its initial content. There are none if its type cannot issue them again. */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C> Optional<StateEntry> of(
            ObjectEntry<T, D, C> edited, Message.Push defaults, ReplicaState live, KnownTypes types) {
        CausalContext events = edited.clock()
                .snapshot()
                .minus(CausalContext.ofInterval(defaults.origin(), defaults.first(), defaults.last()));
        if (events.isEmpty() || !Replays.isReissuable(edited.type(), types)) {
            return Optional.empty();
        }
        byte[] content = live.codec().plain().encode(edited.type().format(), edited.hold(Crdt::state));
        return Optional.of(
                new StateEntry(defaults, events, Message.Row.ofDelta(edited.name(), edited.type(), content)));
    }

    /** Returns the edits on the content that a replica has now, as the only push of a new replica ID; empty if they change nothing there. */
    public Optional<Message.AnyPush> issue(ReplicaState live, KnownTypes types, ReplicaId replicaId) {
        Lane lane = Lane.of(Purpose.SEND, replicaId);
        ObjectReplay.Edit edit =
                new Replays(live, live, types, List.of(defaults)).of(state).take(events, new Message.Part(0, 1, state));
        return lane.push(new QueuedEntry.Attempt(List.of(edit.issue(lane))).keep());
    }
}
