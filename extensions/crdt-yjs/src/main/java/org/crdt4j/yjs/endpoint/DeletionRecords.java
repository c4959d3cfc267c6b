// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** Keeps a {@link DeletionRecord} for each name of a space or object, outside of what is deleted. Thread-safe. */
interface DeletionRecords {

    DeletionRecord read(String name);

    void add(String name, DeletionRecord addition);

    void remove(String name);

    /** Adds a record, or logs why it cannot. A deletion has to work also if its document cannot be loaded or the spaces are closing. */
    static void tryToAdd(String name, Runnable adding) {
        try {
            adding.run();
        } catch (RuntimeException failure) {
            logMissing(name, failure);
        }
    }

    static void logMissing(String name, Throwable failure) {
        YSession.LOGGER.log(
                Level.WARNING,
                "the document '" + name + "' is deleted without a record, so a page with a local copy may bring it"
                        + " back. To prevent that, let the access function refuse its name",
                failure);
    }

    private static DeletionRecord decode(String name, Supplier<byte[]> bytes) {
        try {
            return DeletionRecord.decode(bytes.get());
        } catch (CorruptDataException | IllegalArgumentException damaged) {
            YSession.LOGGER.log(
                    Level.WARNING,
                    () -> "the record of the deletions of '" + name + "' is ignored, and forgetDeletions removes it: "
                            + damaged.getMessage());
            return DeletionRecord.EMPTY;
        }
    }

    /** Keeps each record as a mark of the store's own space. The name of a space may be too long for a mark, so it has a digest. */
    final class InStore implements DeletionRecords {

        private static final String PREFIX = "yjs-deleted/1/";
        private static final String OWN_SPACE = "$crdt4j";

        private final Spaces spaces;

        InStore(Spaces spaces) {
            this.spaces = spaces;
        }

        private static String markOf(String space) {
            return PREFIX + FirstContentMarks.digestOf(space.getBytes(UTF_8));
        }

        private static DeletionRecord recordIn(String space, byte @Nullable [] mark) {
            return mark == null ? DeletionRecord.EMPTY : decode(space, () -> mark);
        }

        @Override
        public DeletionRecord read(String space) {
            return recordIn(space, spaces.store().mark(OWN_SPACE, markOf(space)));
        }

        @Override
        public void add(String space, DeletionRecord addition) {
            replace(space, present -> recordIn(space, present).merge(addition).encode());
        }

        @Override
        public void remove(String space) {
            replace(space, present -> null);
        }

        @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
        private void replace(String space, UnaryOperator<byte @Nullable []> change) {
            Store store = spaces.store();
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

    /** Keeps each record in a set of the replica. The set has several elements only after concurrent deletions. */
    final class InReplica implements DeletionRecords {

        private static final String PREFIX = "yjs-deleted/1/";

        private final Replica replica;

        InReplica(Replica replica) {
            this.replica = replica;
        }

        private ReplicatedSet<String> setOf(String object) {
            return replica.set(PREFIX + object);
        }

        private static DeletionRecord merged(String object, Set<String> elements) {
            return elements.stream()
                    .map(element -> decode(object, () -> Base64.getDecoder().decode(element)))
                    .reduce(DeletionRecord.EMPTY, DeletionRecord::merge);
        }

        @Override
        public DeletionRecord read(String object) {
            return merged(object, setOf(object).snapshot());
        }

        @Override
        public void add(String object, DeletionRecord addition) {
            ReplicatedSet<String> set = setOf(object);
            Set<String> earlier = set.snapshot();
            String whole = Base64.getEncoder()
                    .encodeToString(merged(object, earlier).merge(addition).encode());
            set.add(whole);
            earlier.stream().filter(element -> !element.equals(whole)).forEach(set::remove);
        }

        @Override
        public void remove(String object) {
            setOf(object).clear();
        }
    }
}
