// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.tree.TreePlace.after;
import static org.crdt4j.tree.TreePlace.before;
import static org.crdt4j.tree.TreePlace.top;
import static org.crdt4j.tree.TreePlace.under;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

/** The handle of a tree whose nodes are records. */
final class TreeOfRecordsTest {

    record Page(String title, @MergeAs(Kind.COUNTER) int views) {}

    record PageId(int number) {}

    private static final Page PAGE = new Page("Start", 0);

    private final Replica here = Replica.builder("here").open();
    private final ReplicatedTable<String, Page> pages = here.table("page", String.class, Page.class);
    private final ReplicatedTree<String, Page> site = here.tree("site", pages);

    @Test
    void places_giveTheOrder() {
        site.add("a", PAGE, top());
        site.add("c", PAGE, top());
        site.add("b", PAGE, after("a"));
        site.move("a", top());
        assertEquals(List.of("b", "c", "a"), site.tops());
        site.move("a", under("b"));
        site.move("c", under("b"));
        site.add("d", PAGE, before("a"));
        assertEquals(List.of("d", "a", "c"), site.children("b"));
        site.move("d", under("b"));
        site.move("c", top());
        assertEquals(List.of("a", "d"), site.children("b"));
        assertEquals(List.of("b", "c"), site.tops());
    }

    @Test
    void aRemovedNode_keepsItsRecord_andComesBack() {
        site.add("a", PAGE, top());
        site.add("b", PAGE, under("a"));
        site.remove("a");
        assertEquals(Optional.empty(), site.find("b"));
        assertEquals(List.of(), site.children("a"));
        site.restore("a");
        assertEquals(Optional.of(PAGE), site.find("b"));
        site.remove("b");
        site.move("b", under("a"));
        assertEquals(List.of("b"), site.children("a"));
    }

    @Test
    void aRefusedAddition_changesNothing() {
        pages.at("old").create(PAGE);
        assertThrows(IllegalArgumentException.class, () -> site.add("new", PAGE, under("none")));
        assertThrows(IllegalArgumentException.class, () -> site.add("old", new Page("Other", 1), top()));
        assertThrows(IllegalArgumentException.class, () -> site.add("a/b", PAGE, top()));
        assertThrows(IllegalArgumentException.class, () -> site.addExisting("new", top()));
        assertEquals(Map.of("old", PAGE), pages.snapshot());
        assertEquals(List.of(), site.tops());

        site.addExisting("old", top());
        assertEquals(Optional.of(PAGE), site.find("old"));
    }

    @Test
    void aRegisteredRecord_isAnId() {
        Codec codec = Codec.builder().register(PageId.class, 100).build();
        Replica replica = Replica.builder("typed").codec(codec).open();
        var tree = replica.tree("site", replica.table("page", PageId.class, Page.class));
        tree.add(new PageId(1), PAGE, top());
        assertEquals(List.of(new PageId(1)), tree.tops());

        assertThrows(IllegalArgumentException.class, () -> tree.within(here).add(new PageId(1), PAGE, top()));
        assertEquals(Set.of(), here.names());
    }

    @Test
    void anObjectThatWouldIgnoreItsChanges_hasNoPublicConstructor() {
        assertEquals(0, MovableTree.class.getConstructors().length);
        assertEquals(0, OpPnCounter.class.getConstructors().length);
    }
}
