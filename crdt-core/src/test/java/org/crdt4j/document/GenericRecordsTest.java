// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The type arguments of a nested record count as if they were written out. */
final class GenericRecordsTest extends TwoWriters {

    enum Size {
        SMALL,
        LARGE
    }

    @MergeAs(Kind.DOCUMENT)
    record Box(int id, String label, int weight) {}

    @MergeAs(Kind.DOCUMENT)
    record Slot<V>(int id, @Nullable V content) {}

    record Rack<K, V>(
            Slot<V> top,
            Optional<V> spare,
            @MergeById("id") List<V> row,
            @MergeByKey Map<K, V> byKey,
            Set<K> keys) {}

    record Store(Rack<Size, Box> rack) {
        static Store of(Box box) {
            return new Store(new Rack<>(
                    new Slot<>(1, box), Optional.of(box), List.of(box), Map.of(Size.LARGE, box), Set.of(Size.SMALL)));
        }
    }

    @MergeAs(Kind.DOCUMENT)
    record PlainSlot(int id, Box content) {}

    record PlainRack(
            PlainSlot top,
            Optional<Box> spare,
            @MergeById("id") List<Box> row,
            @MergeByKey Map<Size, Box> byKey,
            Set<Size> keys) {}

    record PlainStore(PlainRack rack) {}

    @Test
    void recordAsAnArgument_isStoredAndMergedAsIfWrittenOut() {
        bothHave(Store.of(new Box(1, "nails", 2)));
        ann.write(Store.of(new Box(1, "screws", 2)));
        bob.write(Store.of(new Box(1, "nails", 3)));
        assertAgreeOn(Store.of(new Box(1, "screws", 3)));

        dublin.document("plain").write(ann.read(PlainStore.class));
        assertEquals(dublin.document("plain").snapshot(), ann.snapshot());
    }

    @MergeAs(Kind.DOCUMENT)
    record WholeSlot<V>(int id, @MergeAs(Kind.REGISTER) V content) {}

    record Numbers(Slot<Long> one, WholeSlot<List<Long>> many, Slot<Box> none) {}

    @Test
    void numbers_areReadInTheClassOfTheArgument_andNullStaysNull() {
        ann.write(new Numbers(new Slot<>(1, 7L), new WholeSlot<>(2, List.of(7L)), new Slot<>(3, null)));
        ann.update(it -> it.at("one", "content").assign(8));
        ann.update(it -> it.at("many", "content").assign(List.of(9)));

        assertAgreeOn(new Numbers(new Slot<>(1, 8L), new WholeSlot<>(2, List.of(9L)), new Slot<>(3, null)));
    }

    record Merged<V>(@MergeAs(Kind.DOCUMENT) V content) {}

    record Typed(Slot<Box> box, Slot<Size> size, Merged<Box> merged) {}

    @Test
    void registeredArgument_mergesLikeAnUnregisteredOne() {
        Codec codec = Codec.builder()
                .register(Box.class, 100)
                .register(Size.class, 101)
                .build();
        ReplicatedDocument document =
                Replica.builder("oslo").codec(codec).open().document("typed");
        Box box = new Box(1, "nails", 2);
        Typed typed = new Typed(new Slot<>(1, box), new Slot<>(2, Size.LARGE), new Merged<>(box));

        List<String> log = LoggedAdvice.during(() -> document.write(typed));

        assertEquals(typed, document.read(Typed.class));
        assertEquals(
                Set.of(Kind.DOCUMENT),
                document.read((Document it) -> it.at("box", "content").kinds()));
        assertEquals(
                Set.of(Kind.DOCUMENT),
                document.read((Document it) -> it.at("merged", "content").kinds()));
        assertEquals(List.of(), log);
    }

    record WholeTags(WholeSlot<Set<String>> slot) {}

    record SetSlot<V>(int id, @MergeAs(Kind.SET) @Nullable V content) {}

    record Tags(SetSlot<Set<String>> slot) {
        static Tags of(String... tags) {
            return new Tags(new SetSlot<>(1, Set.of(tags)));
        }
    }

    @Test
    void setThatIsDeclaredLater_isStillRead_andMergesOnceItIsWrittenAgain() {
        bothHave(new WholeTags(new WholeSlot<>(1, Set.of("tea"))));
        assertAgreeOn(Tags.of("tea"));
        ann.write(Tags.of("tea", "milk"));
        assertAgreeOn(new WholeTags(new WholeSlot<>(1, Set.of("tea", "milk"))));

        Tags none = new Tags(new SetSlot<>(1, null));
        ann.write(none);
        assertAgreeOn(none);
        ann.write(Tags.of());
        assertAgreeOn(Tags.of());
        ann.write(Tags.of("rice"));
        bob.write(Tags.of("salt"));
        assertAgreeOn(Tags.of("rice", "salt"));
    }

    record Page<V>(@MergeById("id") List<V> items) {}

    record Slots(@MergeById("id") List<Slot<Box>> all) {}

    @Test
    void missingArgument_isNamedInTheRefusal() {
        String reason = assertThrows(IllegalArgumentException.class, () -> Policy.of(Page.class))
                .getMessage();
        assertTrue(reason.contains("type parameter"), reason);

        ann.write(new Slots(List.of(new Slot<>(1, new Box(1, "nails", 2)))));
        assertThrows(
                IncompatibleTypeException.class,
                () -> ann.read(
                        (Document it) -> it.at("all").records(Slot.class, "id").find(1)));
    }
}
