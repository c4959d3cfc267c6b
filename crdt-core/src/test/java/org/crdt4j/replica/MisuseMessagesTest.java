// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The refusals of common mistakes say what to do. */
class MisuseMessagesTest {

    record Note(String title) {}

    record Board(@MergeByKey LinkedHashMap<String, String> columns) {}

    private final Replica replica = Replica.builder("eu").open();

    private static void assertSays(String words, Class<? extends RuntimeException> type, Executable mistake) {
        String message = assertThrows(type, mistake).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void nullFromTheUpdateOfARecord() {
        ReplicatedDocument note = replica.document("note");
        note.write(new Note("tea"));
        assertSays("call delete()", NullPointerException.class, () -> note.updateOrCreate(Note.class, it -> null));
        assertEquals(new Note("tea"), note.read(Note.class));
    }

    @Test
    void nullFromTheUpdateOfATree() {
        var tree = replica.operations("tree", MovableTree.<String, String>type());
        assertSays("Return the operation", NullPointerException.class, () -> tree.update(it -> null));
    }

    @Test
    void specificClassOfAMapThatMergesByKey() {
        assertSays(
                "declare it as Map<K, V>",
                IllegalArgumentException.class,
                () -> replica.document("board").write(new Board(new LinkedHashMap<>())));
    }
}
