// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ReplicaState;

/**
 * The form in which a device sets aside changes that it has only as a state. They are pushes, so that they lack the content of other users. But
 * these pushes are no transactions, so messages without rows follow them and say which objects were changed together. Those messages change no
 * object, so earlier releases can read the work too.
 *
 * @param links the transactions on several objects
 */
public record KeptState(List<Message.AnyPush> pushes, List<AtomicEvents.Event> links) {
    private static final int LINKS_OF_A_MESSAGE = 512;

    /** Returns the messages that follow the pushes; there is at least one. The caller holds the lock of the replica. */
    static List<byte[]> linksSince(VersionVector seen, ReplicaState state) {
        Collection<AtomicEvents.Event> all = state.history().atomic().all();
        List<AtomicEvents.Event> links = AtomicEvents.spanning(all.stream()
                .filter(event -> !seen.covers(event.origin(), event.last()))
                .toList());
        if (all.size() >= AtomicEvents.MAX_EVENTS && !links.isEmpty()) { // the replica may have dropped any link
            Set<String> names = new HashSet<>(links.get(0).names());
            state.objects().changedSince(seen).forEach(entry -> names.add(entry.name()));
            links = List.of(
                    new AtomicEvents.Event(links.get(0).origin(), links.get(0).last(), List.copyOf(names)));
        }
        List<byte[]> messages = new ArrayList<>();
        for (int from = 0; from == 0 || from < links.size(); from += LINKS_OF_A_MESSAGE) {
            Message.AtomicGroups some = new Message.AtomicGroups(
                    VersionVector.empty(), links.subList(from, Math.min(links.size(), from + LINKS_OF_A_MESSAGE)));
            Message message = new Message.Rows(Message.AnswerId.NONE, 0, VersionVector.empty(), List.of(), some);
            messages.add(state.codec().encode(MessageFormat.INSTANCE, message));
        }
        return messages;
    }

    /** Reads the messages of some work. Returns nothing if they have another form. */
    public static Optional<KeptState> of(List<Message> work) {
        List<Message.AnyPush> pushes = new ArrayList<>();
        List<AtomicEvents.Event> links = new ArrayList<>();
        boolean isState = false;
        for (Message message : work) {
            pushes.addAll(PushJoin.pushesIn(message));
            if (message instanceof Message.Rows rows && rows.header().isEmpty() && rows.links() != null) {
                links.addAll(rows.links().events());
                isState = true;
            }
        }
        return isState ? Optional.of(new KeptState(pushes, links)) : Optional.empty();
    }

    /** Returns the pushes for {@link DotlessChanges}. They have all changes of their objects, so none of their parts follows a gap. */
    public List<Message> withoutGaps() {
        return pushes.stream()
                .<Message>map(push -> PushJoin.push(
                        push.origin(),
                        push.first(),
                        push.last(),
                        push.parts().stream()
                                .map(part -> new Message.Part(0, part.last(), part.row()))
                                .toList()))
                .toList();
    }
}
