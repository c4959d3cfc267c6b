// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.EventsProgram.at;
import static org.crdt4j.released.EventsProgram.exchange;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeChange;
import org.crdt4j.tree.TreeNode;
import org.crdt4j.tree.TreeOperation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens trees whose children have positions. {@link #main} wrote them with the jars of 0.9.0: as operations in a journal, in a snapshot
 * after a compaction, in an export, and as the snapshot of a plain object. Never change the files.
 */
final class StoredOrderedTreesTest {
    private static final long SEED = 9;
    private static final int LINES = 300;

    @TempDir
    Path directory;

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        try (Replica journal = open(directory, "journal");
                Replica compacted = open(directory, "compacted")) {
            write(outline(journal)::update);
            journal.exportTo(directory.resolve("export.bin"));
            exchange(journal, compacted);
            compacted.compact(List.of(compacted.version()));
            compacted.checkpoint();
        }
        var plain = new OpReplica<>(MovableTree.<String, String>type());
        write(plain::update);
        Files.write(directory.resolve("plain.bin"), plain.snapshot());
    }

    private static void write(Consumer<Function<MovableTree<String, String>, TreeOperation<String, String>>> update) {
        update.accept(tree -> tree.addTop("trip", "Trip"));
        update.accept(tree -> tree.addTop("notes", 0, "Notes"));
        update.accept(tree -> tree.add("pack", "trip", "Pack"));
        update.accept(tree -> tree.addAfter("drive", "pack", "Drive"));
        update.accept(tree -> tree.addAfter("book", "drive", "Book"));
        update.accept(tree -> tree.moveBefore("book", "pack"));
        update.accept(tree -> tree.addBefore("fuel", "drive", "Fuel"));
        update.accept(tree -> tree.remove("fuel"));
        Random random = new Random(SEED);
        for (int line = 0; line < LINES; line++) {
            String id = "line " + line;
            int index = indexOf(line, random);
            update.accept(tree -> tree.add(id, "notes", index, id));
        }
    }

    /** Each pattern of insertions gives other positions: at the end, at the start, always in the middle, and anywhere. */
    private static int indexOf(int line, Random random) {
        return switch (line / 50) {
            case 0 -> line;
            case 1 -> 0;
            case 2 -> line / 2;
            default -> random.nextInt(line);
        };
    }

    private static Replica open(Path directory, String name) {
        return Replica.builder(name)
                .time(() -> at(0))
                .storage(DurableStorage.open(directory.resolve(name)))
                .open();
    }

    private static ReplicatedOperations<
                    MovableTree<String, String>, TreeOperation<String, String>, TreeChange<String, String>>
            outline(Replica replica) {
        return replica.operations("outline", MovableTree.<String, String>type());
    }

    @BeforeEach
    void unpack() throws IOException {
        Recordings.unzip("0.9.0-trees.zip", directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal", "compacted"})
    void children_keepTheirOrder_alsoAfterANewSnapshot(String name) {
        for (int opened = 1; opened <= 2; opened++) {
            try (Replica replica = open(directory, name)) {
                assertOrder(outline(replica).read(MovableTree::value));
                replica.checkpoint();
            }
        }
    }

    @Test
    void exportAndPlainObject_keepTheOrder() throws IOException {
        try (Replica replica = open(directory, "importer")) {
            assertEquals(List.of(), replica.importFrom(directory.resolve("export.bin")));
            assertOrder(outline(replica).read(MovableTree::value));
        }
        byte[] snapshot = Files.readAllBytes(directory.resolve("plain.bin"));
        assertOrder(OpReplica.restore(MovableTree.<String, String>type(), snapshot)
                .object()
                .value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal", "compacted"})
    void newAndRestoredChildren_goBetweenTheStoredOnes(String name) {
        try (Replica replica = open(directory, name)) {
            outline(replica).update(tree -> tree.restore("fuel"));
            outline(replica).update(tree -> tree.add("wash", "trip", 1, "Wash"));
            assertEquals(
                    List.of("book", "wash", "pack", "fuel", "drive"),
                    outline(replica).read(tree -> tree.children("trip")));
        }
    }

    private static void assertOrder(List<TreeNode<String, String>> nodes) {
        List<String> expected = new ArrayList<>(List.of("notes", "trip", "book", "pack", "drive"));
        Random random = new Random(SEED);
        for (int line = 0; line < LINES; line++) {
            expected.add(1 + indexOf(line, random), "line " + line);
        }
        assertEquals(expected, nodes.stream().map(TreeNode::id).toList(), "seed " + SEED);
    }
}
