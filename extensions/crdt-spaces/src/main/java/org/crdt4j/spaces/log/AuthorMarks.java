// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ThreadLocalRandom;
import org.crdt4j.spaces.store.Store;

/**
 * The marks that name the users who have changed a space since a follower last reported them. The log cannot tell, because a snapshot drops
 * its entries. Thread-safe.
 *
 * <p>A mark is written in the commit of the change. Its value is a random number, then the name. So a follower can delete the marks that it
 * has reported, and keep those that were written again meanwhile.
 */
public final class AuthorMarks {

    private static final String PREFIX = "author/";
    private static final int PAGE = 500;

    private final Set<String> spacePrefixes = new CopyOnWriteArraySet<>();

    /** Makes the later commits of this process mark their authors, in the spaces whose names begin with a prefix. */
    public void keepFor(String spacePrefix) {
        spacePrefixes.add(spacePrefix);
    }

    /** Adds the mark of an author to those of a commit, if the space keeps such marks. */
    public void addTo(Map<String, byte[]> marks, String space, String author) {
        for (String prefix : spacePrefixes) {
            if (space.startsWith(prefix)) {
                byte[] name = author.getBytes(StandardCharsets.UTF_8);
                ByteBuffer value = ByteBuffer.allocate(Long.BYTES + name.length);
                value.putLong(ThreadLocalRandom.current().nextLong()).put(name);
                marks.put(PREFIX + UUID.nameUUIDFromBytes(name), value.array()); // a name may be too long for a mark
            }
        }
    }

    /** Returns the marks of all authors of a space. */
    public static List<Store.Mark> read(Store store, String space) {
        List<Store.Mark> page = store.marks(space, PREFIX, "", PAGE);
        List<Store.Mark> all = new ArrayList<>(page);
        while (page.size() == PAGE) {
            page = store.marks(space, PREFIX, page.get(PAGE - 1).name(), PAGE);
            all.addAll(page);
        }
        return all;
    }

    /** Returns the user whom a mark names. */
    public static String authorOf(Store.Mark mark) {
        return new String(mark.value(), Long.BYTES, mark.value().length - Long.BYTES, StandardCharsets.UTF_8);
    }

    /** Deletes a mark, unless its user has made another change since it was read. */
    public static void delete(Store store, int generation, Store.Mark mark) {
        boolean unused = store.mark(
                mark.space(), generation, mark.name(), mark.value(), Collections.singletonMap(mark.name(), null));
    }
}
