// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.crdt4j.testkit.RecordLaws;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The laws that applications check their records with hold for many shapes of records. */
final class RecordShapesTest {

    enum Colour {
        RED,
        GREEN,
        BLUE
    }

    @SuppressWarnings("ArrayRecordComponent") // applications have such records
    record Scalars(
            boolean on,
            int count,
            double share,
            @OrElse("a") String code,
            Colour colour,
            LocalDate day,
            byte[] bytes) {}

    record Nothing(String note, Optional<Line> line, Set<String> tags) {}

    record Kinds(
            @MergeAs(Kind.COUNTER) long visits,
            @MergeAs(Kind.FLAG) boolean on,
            @MergeAs(Kind.TEXT) String text,
            @MergeAs(Kind.RICH_TEXT) String rich,
            @MergeAs(Kind.MULTI_VALUE) Set<String> choice,
            @MergeAs(Kind.LIST) List<Colour> list,
            @MergeAs(Kind.MOVABLE_LIST) List<String> movable,
            Set<Long> set) {}

    @MergeAs(Kind.DOCUMENT)
    record Line(String product, int quantity) {
        Line {
            Objects.requireNonNull(product);
        }
    }

    @MergeAs(Kind.DOCUMENT)
    record Parcel(Line first, String note) {}

    record Maps(
            @MergeByKey Map<String, Line> lines,
            @MergeByKey Map<Colour, Map<Integer, Parcel>> parcels,
            @MergeByKey Map<UUID, Set<String>> sets,
            @MergeByKey(MapKind.COUNTERS) Map<String, Long> counts,
            @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> cart,
            @MergeByKey(valuesAs = Kind.LIST) Map<String, List<String>> lists) {}

    record Node(
            String id, Optional<Line> line, @MergeById("id") List<Node> children) {}

    record Box(
            String label, int width, @MergeAs(Kind.COUNTER) int count, Set<String> tags) {}

    record Lenient(Optional<Box> box, @MergeByKey Map<String, Box> boxes) {}

    record Nullables(String first, String second) {}

    @MergeAs(Kind.DOCUMENT)
    record Chain(int weight, Optional<Chain> next) {}

    record Pile(
            Set<String> photos,
            @MergeAs(Kind.COUNTER) int views,
            @MergeAs(Kind.TEXT) String notes) {}

    record Label(String text, Set<String> tags) {}

    record Piles(@MergeByKey Map<String, Pile> piles, Optional<Label> label) {}

    @MergeAs(Kind.DOCUMENT)
    record Alike(int id, String name) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Alike alike && alike.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    record Alikes(
            Alike nested,
            @MergeAs(Kind.REGISTER) Alike whole,
            @MergeAs(Kind.LIST) List<Alike> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Alike> movable,
            @MergeById("id") List<Alike> items,
            @MergeByKey Map<String, Alike> entries) {}

    @MergeAs(Kind.DOCUMENT)
    record Cell<V>(int id, V value) {}

    record Table<K, V>(
            Cell<V> head,
            @MergeById("id") List<Cell<V>> rows,
            @MergeByKey Map<K, V> index,
            Optional<V> foot) {}

    record Generic(Table<Colour, Line> lines, Table<String, Long> numbers, Cell<Cell<Colour>> twice) {}

    record Copying(
            @MergeById("id") List<Alike> items,
            Set<String> tags,
            @MergeByKey Map<String, Integer> sizes) {
        Copying {
            items = List.copyOf(items);
            tags = new HashSet<>(tags);
            sizes = Map.copyOf(sizes);
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Scalars.class,
                Nothing.class,
                Kinds.class,
                Maps.class,
                Node.class,
                Lenient.class,
                Nullables.class,
                Chain.class,
                Piles.class,
                Alikes.class,
                Generic.class,
                Copying.class
            })
    void lawsHold(Class<?> type) {
        RecordLaws laws = RecordLaws.of(type)
                .codec(Codec.builder().register(Alike.class, 100).build());
        for (int seed = 0; seed < Scale.of(10, 100); seed++) {
            laws.check(seed);
        }
    }
}
