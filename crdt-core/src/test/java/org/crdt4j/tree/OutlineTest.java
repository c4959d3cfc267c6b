// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.tree.TreeChange.Moved;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two users edit an outline in their replicas. It begins with the lines a, b and c below a plan, which have no positions. */
final class OutlineTest {

    private final InMemoryStorage storage = new InMemoryStorage();
    private long now = 1_000;
    private final Replica ann = open(1, storage);
    private final Replica bob = open(2, new InMemoryStorage());

    private Replica open(int number, InMemoryStorage place) {
        return Replica.builder("user " + number)
                .parts()
                .id(ReplicaId.of(number))
                .time(() -> Instant.ofEpochMilli(now))
                .storage(place)
                .open();
    }

    private static ReplicatedOperations<
                    MovableTree<String, String>, TreeOperation<String, String>, TreeChange<String, String>>
            outline(ReplicaObjects objects) {
        return objects.operations("outline", MovableTree.<String, String>type());
    }

    private void edit(
            ReplicaObjects objects, Function<MovableTree<String, String>, TreeOperation<String, String>> prepare) {
        now++;
        outline(objects).update(prepare);
    }

    private static String lines(ReplicaObjects objects) {
        return String.join(" ", outline(objects).<List<String>>read(tree -> tree.children("plan")));
    }

    private void sync() {
        ann.deltasSince(bob.version()).forEach(bob::receive);
        bob.deltasSince(ann.version()).forEach(ann::receive);
        assertEquals(outline(ann).value(), outline(bob).value());
    }

    @BeforeEach
    void begin() {
        edit(ann, tree -> tree.addTop("plan"));
        List.of("a", "b", "c").forEach(id -> edit(ann, tree -> tree.add(id, "plan")));
        sync();
    }

    @AfterEach
    void close() {
        ann.close();
        bob.close();
    }

    @Test
    void linesThatTwoUsersTypeAtOnePlace_stayTogether() {
        for (int line = 0; line < 3; line++) {
            for (Replica user : List.of(ann, bob)) {
                String prefix = user.equals(ann) ? "x" : "y";
                String id = prefix + line;
                String previous = line == 0 ? "a" : prefix + (line - 1);
                edit(user, tree -> tree.addAfter(id, previous, ""));
                edit(user, tree -> tree.rename(id, "typed"));
            }
        }
        sync();
        assertEquals("a x0 x1 x2 y0 y1 y2 b c", lines(ann));
    }

    @Test
    void aLineKeepsItsPlace_whenItsNeighboursLeaveConcurrently() {
        edit(ann, tree -> tree.remove("a"));
        edit(ann, tree -> tree.moveToTop("b"));
        edit(ann, tree -> tree.addAfter("x", "c", ""));
        edit(bob, tree -> tree.addAfter("y", "a", ""));
        edit(bob, tree -> tree.addAfter("z", "b", ""));
        sync();
        assertEquals("y z c x", lines(ann));
    }

    @Test
    void aLineAfterARemovedOne_staysBeforeWhatItsAuthorHasAppended() {
        try (Replica eve = open(3, new InMemoryStorage())) {
            ann.deltasSince(eve.version()).forEach(eve::receive);
            edit(ann, tree -> tree.remove("c"));
            edit(bob, tree -> tree.add("d", "plan"));
            edit(eve, tree -> tree.addAfter("x", "a", ""));
            edit(bob, tree -> tree.addAfter("y", "c", ""));
            eve.deltasSince(ann.version()).forEach(ann::receive);
            sync();
            assertEquals("a x b y d", lines(ann));
        }
    }

    /** The first two lists of anchors lack one line each, so neither says that b was before c. Eve has seen y before z. */
    @Test
    void ifTwoUsersRemoveNeighboursWithoutPositions_theLinesOfAThirdMayBeSwapped_inTheSameWayEverywhere() {
        try (Replica eve = open(3, new InMemoryStorage())) {
            ann.deltasSince(eve.version()).forEach(eve::receive);
            edit(ann, tree -> tree.remove("c"));
            edit(bob, tree -> tree.remove("b"));
            edit(ann, tree -> tree.moveBefore("a", "a"));
            edit(bob, tree -> tree.moveBefore("a", "a"));
            edit(eve, tree -> tree.addAfter("y", "b", ""));
            edit(eve, tree -> tree.addAfter("z", "c", ""));
            eve.deltasSince(ann.version()).forEach(ann::receive);
            sync();
            ann.deltasSince(eve.version()).forEach(eve::receive);
            assertEquals("a z y", lines(ann));
            assertEquals("a z y", lines(eve));
        }
    }

    @Test
    void ofConcurrentMovesOfALine_theLaterOneCounts() {
        edit(ann, tree -> tree.move("b", "plan", 0));
        edit(bob, tree -> tree.move("b", "plan", 2));
        sync();
        assertEquals("a c b", lines(ann));
    }

    @Test
    void aMoveThatIsSkippedForACycle_leavesItsAnchorsForTheNextInsertion() {
        edit(ann, tree -> tree.addTop("other"));
        sync();
        edit(ann, tree -> tree.remove("a"));
        edit(ann, tree -> tree.move("plan", "other"));
        edit(bob, tree -> tree.moveAfter("other", "b"));
        edit(bob, tree -> tree.addAfter("y", "a", ""));
        sync();
        assertEquals("y b c", lines(ann));
        assertEquals(List.of("other", "plan"), outline(ann).read(tree -> tree.path("plan")));
    }

    @Test
    void listeners_hearOnlyOfTheLineThatMoved() {
        List<TreeChange<String, String>> heard = new ArrayList<>();
        outline(bob).onChange(event -> heard.add(event.change()));
        edit(ann, tree -> tree.moveBefore("c", "a"));
        sync();
        edit(ann, tree -> tree.moveAfter("a", "a"));
        sync();
        Moved<String> moved = new Moved<>("c", Optional.of("plan"), Optional.of("plan"));
        assertEquals(List.of(new TreeChange<>(List.of(), List.of(moved), List.of(), List.of())), heard);
    }

    @Test
    void aRemovedLine_returnsToItsPlace_withWhatAnOfflineUserHasAdded() {
        edit(ann, tree -> tree.addAfter("x", "a", "Draft"));
        sync();
        edit(ann, tree -> tree.remove("x"));
        edit(ann, tree -> tree.remove("b"));
        edit(bob, tree -> tree.add("work", "x", "A week"));
        sync();
        ann.compact(List.of(ann.version(), bob.version()));
        assertEquals(0, outline(ann).<Integer>read(MovableTree::logSize));
        assertEquals(
                List.of(
                        new TreeNode<>("x", Optional.empty(), Optional.of("Draft")),
                        new TreeNode<>("work", Optional.of("x"), Optional.of("A week")),
                        new TreeNode<>("b", Optional.empty(), Optional.empty())),
                outline(ann).read(MovableTree::removed));
        try (Replica late = open(3, new InMemoryStorage())) {
            ann.deltasSince(late.version()).forEach(late::receive);
            edit(late, tree -> tree.restore("b"));
            edit(late, tree -> tree.restore("x"));
            assertEquals("a x b c", lines(late));
            assertEquals(List.of("work"), outline(late).read(tree -> tree.children("x")));
            assertEquals(List.of(), outline(late).read(MovableTree::removed));
        }
    }

    @Test
    void withoutPositions_restoringGoesToTheEnd_orToTheTopIfTheParentIsRemoved() {
        edit(ann, tree -> tree.remove("a"));
        edit(ann, tree -> {
            var restoring = tree.restore("a");
            assertInstanceOf(TreeOperation.Move.class, restoring);
            return restoring;
        });
        assertEquals("b c a", lines(ann));
        edit(ann, tree -> tree.remove("b"));
        edit(ann, tree -> tree.remove("plan"));
        edit(ann, tree -> tree.restore("b"));
        edit(ann, tree -> tree.restore("c"));
        assertEquals(List.of("b", "c"), outline(ann).read(MovableTree::tops));
    }

    @Test
    void inATreeWithPositions_indentedLinesGetPositionsToo() {
        edit(ann, tree -> tree.addAfter("d", "c", ""));
        List.of("b", "c", "d").forEach(id -> edit(ann, tree -> tree.move(id, "a")));
        edit(ann, tree -> tree.remove("c"));
        edit(ann, tree -> tree.restore("c"));
        sync();
        for (String line : List.of("1", "2")) {
            edit(ann, tree -> tree.add("x" + line, "b"));
            edit(bob, tree -> tree.add("y" + line, "b"));
        }
        sync();
        assertEquals(List.of("b", "c", "d"), outline(bob).read(tree -> tree.children("a")));
        assertEquals(List.of("x1", "x2", "y1", "y2"), outline(bob).read(tree -> tree.children("b")));
    }

    @Test
    void restoringALineThatIsInTheTree_changesNothing_andCancelsNoMove() {
        edit(ann, tree -> tree.remove("c"));
        edit(ann, tree -> tree.restore("c"));
        sync();
        edit(bob, tree -> tree.move("c", "a"));
        List<TreeChange<String, String>> heard = new ArrayList<>();
        outline(ann).onChange(event -> heard.add(event.change()));
        edit(ann, tree -> tree.restore("c"));
        assertEquals("a b c", lines(ann));
        assertEquals(List.of(), heard);
        sync();
        ann.compact(List.of(ann.version(), bob.version()));
        outline(ann).read(tree -> {
            tree.checkInvariants();
            return tree.size();
        });
        assertEquals(List.of("plan", "a", "c"), outline(ann).read(tree -> tree.path("c")));
    }

    @Test
    void aRestoreOfARemovedLine_isAMove_andWinsOverAnEarlierOne() {
        edit(ann, tree -> tree.remove("c"));
        sync();
        edit(ann, tree -> tree.move("c", "a"));
        edit(bob, tree -> tree.restore("c"));
        sync();
        assertEquals("a b c", lines(ann));
    }

    @Test
    void aTransaction_ordersSeveralLines_orNone() {
        assertThrows(
                IndexOutOfBoundsException.class,
                () -> ann.update(changes -> {
                    edit(changes, tree -> tree.moveBefore("c", "a"));
                    edit(changes, tree -> tree.add("x", "plan", 4, ""));
                }));
        assertEquals("a b c", lines(ann));
        ann.update(changes -> {
            edit(changes, tree -> tree.moveBefore("c", "a"));
            edit(changes, tree -> tree.add("x", "plan", 1, ""));
            edit(changes, tree -> tree.add("y", "plan"));
        });
        sync();
        assertEquals("c x a b y", lines(bob));
    }

    @Test
    void theOrder_survivesARestartAndAnExport_andIsExplained(@TempDir Path folder) {
        edit(ann, tree -> tree.moveAfter("a", "b"));
        ann.close();
        try (Replica again = open(1, storage)) {
            edit(again, tree -> tree.addAfter("x", "a", ""));
            assertEquals("b a x c", lines(again));
            assertTrue(again.explain("outline").orElseThrow().value().matches(".*id=b.*id=a.*"));
            again.exportTo(folder.resolve("export"));
            assertEquals(List.of(), bob.importFrom(folder.resolve("export")));
            assertEquals("b a x c", lines(bob));
        }
    }

    @Test
    void twoOperationsWithOneDotAndOnePath_loseNoNode() {
        MovableTree<String, String> tree = new MovableTree<>();
        List<TreeOperation<String, String>> both = List.of(tree.addTop("x", 0, ""), tree.addTop("y", 0, ""));
        Dot dot = new Dot(ReplicaId.of(1), 1);
        tree.effect(new Tagged<>(both.get(1), dot, VersionVector.empty(), HybridTimestamp.of(2, 0)));
        assertEquals(List.of("y"), tree.tops());
        tree.effect(new Tagged<>(both.get(0), dot, VersionVector.empty(), HybridTimestamp.of(1, 0)));
        assertEquals(List.of("x", "y"), tree.tops());
        tree.checkInvariants();
    }

    @Test
    void impossiblePlaces_areRefused() {
        assertThrows(IndexOutOfBoundsException.class, () -> edit(ann, tree -> tree.move("a", "plan", 3)));
        assertThrows(IndexOutOfBoundsException.class, () -> edit(ann, tree -> tree.addTop("x", -1, "")));
        assertThrows(IllegalArgumentException.class, () -> edit(ann, tree -> tree.moveBefore("plan", "a")));
        assertThrows(IllegalArgumentException.class, () -> edit(ann, tree -> tree.addAfter("a", "b", "")));
        assertThrows(IllegalArgumentException.class, () -> edit(ann, tree -> tree.addAfter("x", "unknown", "")));
        assertThrows(IllegalArgumentException.class, () -> edit(ann, tree -> tree.restore("unknown")));
        assertEquals("a b c", lines(ann));
    }
}
