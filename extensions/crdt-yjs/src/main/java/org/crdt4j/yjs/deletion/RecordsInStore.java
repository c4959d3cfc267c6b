// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.deletion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.wire.Sha256;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link DeletionRecord} of each space as a mark of the store's own space, where it outlasts the deletion of that space. */
public final class RecordsInStore {

    /** The name of the one document in a space that editors can open. */
    public static final String DOCUMENT = "document";

    private static final String PREFIX = "yjs-deleted/1/";
    private static final String OWN_SPACE = "$crdt4j";

    private RecordsInStore() {}

    /* The name of a space may be too long for a mark. */
    private static String markOf(String space) {
        return PREFIX + Sha256.hexOf(space.getBytes(UTF_8));
    }

    private static DeletionRecord recordIn(String space, byte @Nullable [] mark) {
        return mark == null ? DeletionRecord.EMPTY : DeletionRecord.decodeOrIgnore(space, () -> mark);
    }

    /** Returns the record of a space. */
    public static DeletionRecord read(Store store, String space) {
        return recordIn(space, store.mark(OWN_SPACE, markOf(space)));
    }

    /** Adds to the record of a space. */
    public static void add(Store store, String space, DeletionRecord addition) {
        replace(
                store,
                space,
                present -> recordIn(space, present).merge(addition).encode());
    }

    /** Removes the record of a space. */
    public static void remove(Store store, String space) {
        replace(store, space, present -> null);
    }

    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    private static void replace(Store store, String space, UnaryOperator<byte @Nullable []> change) {
        String name = markOf(space);
        Map<String, byte @Nullable []> writes = new HashMap<>();
        Store.Head head;
        byte[] present;
        do {
            head = store.heads(List.of(OWN_SPACE)).getOrDefault(OWN_SPACE, Store.Head.NONE);
            present = store.mark(OWN_SPACE, name);
            writes.put(name, change.apply(present));
        } while (!store.mark(OWN_SPACE, head.generation(), name, present, writes));
    }
}
