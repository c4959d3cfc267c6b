// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.initial;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.platform.Hex;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.replica.InitialContent.Event;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The marks of a space that say which initial content each object gets. The first claim wins. It has the event, unless a server has made it
 * for the upload of a client. A device also finds there the content that its user began with. Thread-safe.
 */
public record Claims(Store store, String space) {

    private static final String PREFIX = "initial/";
    private static final int FORMAT = 1;
    private static final int MAX_ATTEMPTS = 10;

    /* After this time, content that has not reached the log counts as given up, unless the next claimant can store it too. */
    private static final long LIFE_MILLIS = 60_000;

    private record Claim(long millis, Event event) {

        static Claim of(byte[] mark) {
            Input in = new Input(mark);
            if (in.count() != FORMAT) {
                throw new CorruptDataException("initial content was claimed by a newer version of crdt4j");
            }
            return new Claim(
                    in.number(), new Event(new ReplicaId(in.number(), in.count(Integer.MAX_VALUE)), in.rest()));
        }

        /* The first claimant may still commit, however late. The same event is applied once, whereas another would double the content. */
        boolean holdsAgainst(Event wanted, long nowMillis) {
            boolean isStoredByBoth = event.message().length > 0 && wanted.message().length > 0;
            return isStoredByBoth || Math.abs(nowMillis - millis) < LIFE_MILLIS;
        }

        byte[] toBytes() {
            Output out = new Output()
                    .count(FORMAT)
                    .number(millis)
                    .number(event.identity().id());
            return out.count(event.identity().incarnation())
                    .raw(event.message())
                    .toBytes();
        }
    }

    private static String nameOf(ReplicaId identity) {
        return PREFIX + Hex.of(InitialContent.objectOf(identity));
    }

    /** Claims an object that has no initial content in the log, and returns the event that has won. Its message is empty if a client has it. */
    public Event claim(int generation, Event wanted, long nowMillis) {
        String name = nameOf(wanted.identity());
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(name, new Claim(nowMillis, wanted).toBytes());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            byte[] present = store.mark(space, name);
            Claim first = present == null ? null : Claim.of(present);
            if (first != null && first.holdsAgainst(wanted, nowMillis)) {
                return first.event;
            } else if (store.mark(space, generation, name, present, mark)) {
                return wanted;
            }
        }
        throw new IllegalStateException("space '" + space + "' was deleted while it was initialised: try again");
    }

    /** Returns the messages of those among some initial events that were made with this store. */
    public List<byte[]> messagesOf(List<ReplicaId> identities) {
        List<byte[]> messages = new ArrayList<>();
        for (ReplicaId identity : identities) {
            byte[] mark = store.mark(space, nameOf(identity));
            Event event = mark == null ? null : Claim.of(mark).event;
            if (event != null && event.identity().equals(identity) && event.message().length > 0) {
                messages.add(event.message());
            }
        }
        return messages;
    }
}
