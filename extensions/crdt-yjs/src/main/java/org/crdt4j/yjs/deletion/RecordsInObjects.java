// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.deletion;

import java.util.Base64;
import java.util.Set;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedSet;

/**
 * Keeps the {@link DeletionRecord} of a document in a set beside it, in a replica or in a space. The set has several elements only after
 * concurrent deletions. Thread-safe.
 */
public final class RecordsInObjects {

    private static final String PREFIX = "yjs-deleted/1/";

    private RecordsInObjects() {}

    /** Returns the record of an object. It counts the deletions of a space as 0. */
    public static DeletionRecord read(ReplicaObjects owner, String object) {
        return merged(object, setOf(owner, object).snapshot());
    }

    /** Returns whether an object has a record. */
    public static boolean exists(ReplicaObjects owner, String object) {
        return !setOf(owner, object).isEmpty();
    }

    /** Adds to the record of an object. */
    public static void add(ReplicaObjects owner, String object, DeletionRecord addition) {
        ReplicatedSet<String> set;
        try {
            set = setOf(owner, object);
        } catch (IllegalArgumentException outOfReach) {
            return; // a transaction on one shard of a topic, whose objects no editor can open
        }
        Set<String> earlier = Set.copyOf(set.snapshot());
        String whole = Base64.getEncoder()
                .encodeToString(merged(object, earlier).merge(addition).encode());
        set.add(whole);
        earlier.stream().filter(element -> !element.equals(whole)).forEach(set::remove);
    }

    /** Removes the record of an object. */
    public static void remove(ReplicaObjects owner, String object) {
        setOf(owner, object).clear();
    }

    private static ReplicatedSet<String> setOf(ReplicaObjects owner, String object) {
        return owner.set(PREFIX + object);
    }

    private static DeletionRecord merged(String object, Set<String> elements) {
        return elements.stream()
                .map(element -> DeletionRecord.decodeOrIgnore(
                        object, () -> Base64.getDecoder().decode(element)))
                .reduce(DeletionRecord.EMPTY, DeletionRecord::merge);
    }
}
