// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.ReplicaLock;
import org.junit.jupiter.api.Test;

/** A table is visited in portions, between which the lock is free. */
final class TableImagesTest {

    record Note(int id) {}

    private final Replica replica = Replica.builder("here").open();
    private final ReplicatedTable<Integer, Note> notes = replica.table("note", Integer.class, Note.class);
    private final ReplicaLock lock = replica.parts().lock();
    private final ReplicaState state = replica.parts().state();
    private final TableImages images = lock.call(
            () -> new TableImages(state.objects(), state.visibility(), state.foreignClasses(), lock, _ -> false));
    private int size;
    private int holds;

    private void add(int count) {
        for (int left = count; left > 0; left--, size++) {
            notes.at(size).create(new Note(size));
        }
    }

    private int visit(Runnable beforeEachHold) {
        return images.catchUp(
                images.of("note/"),
                portion -> {
                    assertTrue(++holds < 100, "the visit does not end");
                    beforeEachHold.run();
                    return lock.reading(portion);
                },
                SortedTree::size);
    }

    @Test
    void aPortionDoesNotGrowWithTheTable_andCountsOtherObjectsToo() {
        add(2_000);
        IntStream.range(0, 8_000)
                .forEach(id -> replica.counter("note/1/views/" + id).increment());
        assertEquals(2_000, visit(() -> {}));
        assertEquals(10_000 / TableImage.PORTION, holds);
    }

    @Test
    void portionsOvertakeWritersThatChangeMoreThanOneOfThem() {
        int visited = visit(() -> add(TableImage.PORTION + 100));
        assertEquals(size, visited);
        assertTrue(holds > 2, "the writers have not kept up with the first portions");
    }
}
