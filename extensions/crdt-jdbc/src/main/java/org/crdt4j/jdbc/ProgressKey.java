// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.spaces.store.Store;

/**
 * Finds the key under which the tables of followers have the progress of a follower. That progress is a position in one store, so followers
 * of the same name must not share it if their stores differ.
 *
 * <p>Each store has a random ID in a mark. The first store to use a name gets that name as its key, which is also the key of earlier
 * releases. A row with the key "NAME TAB" records this, and has the ID as its prefix. Every other store has the key "NAME TAB ID". A name
 * has no tab, so it is never one of these keys.
 */
final class ProgressKey {

    private static final String SPACE = "$crdt4j";
    private static final String MARK = "store";
    private static final int ID_BYTES = 16;

    private ProgressKey() {}

    /** Returns the key. The store is asked outside the transactions, because it may need the same connection. */
    static String of(String name, Store store, FollowerDatabase database) {
        String id = idOf(store);
        String withId = name + '\t' + id;
        if (database.read(database.tables(withId)::findPosition).isPresent()) {
            return withId;
        }
        FollowerTables ownership = database.tables(name + '\t');
        Optional<String> owner = database.read(ownership::findPrefix);
        if (owner.isEmpty()
                && hasReached(
                        store,
                        database.read(database.tables(name)::findPosition).orElse(0L))) {
            owner = Optional.of(database.write(session -> ownership.register(session, id)));
        }
        return owner.filter(id::equals).isPresent() ? name : withId;
    }

    /* An earlier release may have stored the position of another store. If it is beyond this feed, the follower would miss all changes. */
    private static boolean hasReached(Store store, long position) {
        return position == 0 || !store.feed(position - 1, 1).isEmpty();
    }

    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    private static String idOf(Store store) {
        byte[] id = store.mark(SPACE, MARK);
        while (id == null) {
            byte[] fresh = new byte[ID_BYTES];
            JdbcLease.RANDOM.nextBytes(fresh);
            int generation = store.heads(List.of(SPACE))
                    .getOrDefault(SPACE, Store.Head.NONE)
                    .generation();
            id = store.mark(SPACE, generation, MARK, null, Map.of(MARK, fresh)) ? fresh : store.mark(SPACE, MARK);
        }
        return HexFormat.of().formatHex(id);
    }
}
