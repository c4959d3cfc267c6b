// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.jspecify.annotations.Nullable;

/** Records the objects in each message of the latest answers, so that lost messages can be recreated. Guarded by the replica's lock. */
final class SentAnswers {

    /* a longer answer is not recorded, and has to be requested again as a whole */
    static final int MAX_OBJECTS = 1 << 16;

    /* a complete version has an entry for each replica that was ever retired, so only a few such answers are kept */
    private static final int OBJECTS_PER_RETIRED = 16;

    /**
     * One answer.
     *
     * @param request the request that it answers
     * @param messages the objects in each of its messages
     * @param end its last message
     */
    record Sent(Request request, List<List<ObjectEntry<?, ?, ?>>> messages, Message.Advance end) {

        /* its objects, and the entries of its versions that the peer's short one lacks */
        long weight() {
            int entries = Math.max(request.since().size(), end.header().size());
            long retired = Math.max(0, entries - end.since().size());
            return messages.stream().mapToInt(List::size).sum() + OBJECTS_PER_RETIRED * retired;
        }
    }

    private final Map<Message.AnswerId, Sent> latest = new LinkedHashMap<>();
    private long weight;

    void add(Sent answer) {
        latest.put(answer.end().answer(), answer);
        weight += answer.weight();
        Iterator<Sent> oldest = latest.values().iterator();
        while (weight > MAX_OBJECTS && latest.size() > 1) {
            weight -= oldest.next().weight();
            oldest.remove();
        }
    }

    @Nullable
    Sent find(Message.AnswerId answer) {
        return latest.get(answer);
    }
}
