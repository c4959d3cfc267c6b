// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Initial content that a server has refused. A mark of the space has all such refusals, so that later changes of its objects do not go ahead of
 * the held-back ones after a restart. The mark is deleted with the space.
 */
record RefusedContent(Entry content, SyncReason reason) {

    private static final String MARK = "refused initial content";
    private static final int FORMAT = 1;

    /* No mark has this name, so a write that expects none only depends on the generation. */
    private static final String ABSENT = "refused";

    /** Returns the refusals that are stored for a space. */
    static List<RefusedContent> read(Track track) {
        byte[] mark = track.client.spaces.deviceStore().mark(track.space, MARK);
        if (mark == null) {
            return List.of();
        }
        Input in = new Input(mark);
        if (in.count() != FORMAT) {
            throw new CorruptDataException("a refusal of initial content was stored by a newer version of crdt4j");
        }
        List<RefusedContent> all = new ArrayList<>();
        for (int left = in.count(mark.length); left > 0; left--) {
            all.add(read(in, mark.length));
        }
        return all;
    }

    private static RefusedContent read(Input in, int size) {
        CausalContext events = in.events();
        Set<String> objects = new HashSet<>();
        for (int left = in.count(size); left > 0; left--) {
            objects.add(in.text(size));
        }
        return new RefusedContent(new Entry(events, objects, in.count(), in.count(1) == 1, Set.of()), in.reason(size));
    }

    /** Replaces the stored refusals of a space. It does nothing if the space has left the device in the meantime. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    static void write(Track track, Collection<RefusedContent> all) {
        Output out = new Output().count(FORMAT).count(all.size());
        all.forEach(each -> each.write(out));
        Map<String, byte @Nullable []> marks = new HashMap<>();
        marks.put(MARK, all.isEmpty() ? null : out.toBytes());
        boolean unused =
                track.client.spaces.deviceStore().mark(track.space, track.cursor.generation(), ABSENT, null, marks);
    }

    private void write(Output out) {
        out.events(content.events()).count(content.objects().size());
        content.objects().forEach(out::text);
        out.count(content.bytes()).count(content.isTooLarge() ? 1 : 0).reason(reason);
    }
}
