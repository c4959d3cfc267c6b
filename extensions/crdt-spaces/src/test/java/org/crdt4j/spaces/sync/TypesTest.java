// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.faults.ClientStory;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.spaces.Space;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeOperation;
import org.junit.jupiter.api.Test;

/** Types with states of their own go through clients, and come back after a restore. */
final class TypesTest {

    record Item(String name) {}

    record Basket(Set<Item> items) {}

    private static ReplicatedOperations<MovableTree<String, String>, TreeOperation<String, String>, ?> tree(
            Space space) {
        return space.operations("tree", MovableTree.<String, String>type());
    }

    @Test
    void crossingMovesInATreeMakeNoCycle() {
        List<Integer> depths = new ClientStory(
                        builder -> builder,
                        space -> List.of("a", "b").forEach(id -> tree(space).update(tree -> tree.addTop(id, id))),
                        space -> tree(space).update(tree -> tree.move("a", "b")),
                        space -> tree(space).update(tree -> tree.move("b", "a")))
                .tell(space -> tree(space)
                        .read(tree -> Stream.of("a", "b")
                                .map(id -> tree.path(id).size())
                                .sorted()
                                .toList()));
        assertEquals(List.of(1, 2), depths);
    }

    @Test
    void aMarkCoversWhatIsTypedIntoIt() {
        List<Object> result = new ClientStory(
                        builder -> builder,
                        space -> {
                            space.richText("page").append("hello world");
                            space.richText("page").mark(6, 11, "link", "w");
                        },
                        space -> space.richText("page").mark(0, 5, "bold", true),
                        space -> {
                            space.richText("page").unmark(6, 11, "link");
                            space.richText("page").insert(2, "!");
                        })
                .tell(space -> List.of(
                        space.richText("page").toString(),
                        space.richText("page").marksAt(2),
                        space.richText("page").marksAt(8)));
        assertEquals(List.of("he!llo world", Map.of("bold", true), Map.of()), result);
    }

    @Test
    void fieldsOfADocumentHoldAnOwnClass() {
        Codec codec = Codec.builder().register(Item.class, 100).build();
        Basket result = new ClientStory(
                        builder -> builder.codec(codec),
                        space -> space.document("basket").write(basket("tea", "milk")),
                        space -> space.document("basket").write(basket("tea")),
                        space -> space.document("basket").write(basket("tea", "milk", "jam")))
                .tell(space -> space.document("basket").read(Basket.class));
        assertEquals(basket("tea", "jam"), result);
    }

    private static Basket basket(String... names) {
        return new Basket(Set.copyOf(Stream.of(names).map(Item::new).toList()));
    }
}
