// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;

/** Programs with records in documents. */
public final class RecordStories implements Stories {

    @MergeAs(Kind.DOCUMENT)
    record Tag(int id, String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Tag tag && tag.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    record Tagged(Tag tag) {}

    record Sound(String name, @OrElse("3") int volume) {}

    record LouderSound(String name, @OrElse("9") int volume) {}

    @MergeAs(Kind.DOCUMENT)
    record Dish(@Nullable String name, int price) {}

    record Menu(@MergeByKey Map<String, Dish> dishes) {}

    record Row<V>(@MergeAs(Kind.LIST) List<V> cells) {}

    record Sheet(Row<Long> row) {}

    record Words(@MergeByKey Map<String, String> words) {}

    record Names(@Nullable String first, @Nullable String second) {}

    record Stock(@MergeAs(Kind.COUNTER) int count) {
        Stock {
            count = Math.max(0, count);
        }
    }

    record Tags(Set<Tag> tags) {}

    private final Codec codec = Codec.builder().register(Tag.class, 100).build();
    private final Replica ann = AnyRelease.withId(Replica.builder("ann"), ReplicaId.of(1))
            .codec(codec)
            .open();
    private final Replica bob = AnyRelease.withId(Replica.builder("bob"), ReplicaId.of(2))
            .codec(codec)
            .open();
    private final ReplicatedDocument document = ann.document("doc");

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        Map<String, Supplier<String>> programs = new TreeMap<>(Map.of(
                "edit that equals ignores",
                this::editThatEqualsIgnores,
                "written default",
                this::writtenDefault,
                "record of zeros",
                this::recordOfZeros,
                "removal beside an edit of a record",
                this::removalBesideAnEdit,
                "concurrent nulls",
                this::concurrentNulls,
                "null in the first of two fields",
                this::nullInTheFirstField,
                "corrected count",
                this::correctedCount,
                "element that is added again",
                this::elementThatIsAddedAgain,
                "number in a generic record",
                this::numberInAGenericRecord,
                "unusual key in JSON",
                this::unusualKey));
        programs.put("default of a constructor", this::defaultOfAConstructor);
        programs.put("changed copy of a deleted record", this::changedCopy);
        programs.put("deletion beside an assignment by path", this::deletionBesideAPath);
        programs.put("null after a later field", this::nullAfterALaterField);
        programs.put("write over an entry that lacks a component", this::writeOverAnOlderEntry);
        return programs;
    }

    private String defaultOfAConstructor() {
        record Greeting(@Nullable String word) {
            Greeting {
                word = word == null ? "hello" : word;
            }
        }
        document.write(new Greeting("hello"));
        return document.toMap().toString();
    }

    private String changedCopy() {
        document.write(new Dish("Soup", 5));
        document.delete();
        document.write(new Dish("Soup", 5), new Dish("Soup", 6));
        return String.valueOf(document.read(Dish.class).name());
    }

    private String deletionBesideAPath() {
        document.write(new Dish("Soup", 5));
        ann.deltasSince(bob.version()).forEach(bob::receive);
        document.delete();
        bob.document("doc").update(it -> it.at("price").assign(6));
        bob.deltasSince(ann.version()).forEach(ann::receive);
        return String.valueOf(document.read(Dish.class).price());
    }

    private String nullAfterALaterField() {
        document.write(new Names("a", null));
        document.write(new Names("a", "b"));
        document.write(new Names(null, "b"));
        return new TreeMap<>(document.toMap()).toString();
    }

    private String writeOverAnOlderEntry() {
        @MergeAs(Kind.DOCUMENT)
        record Meal(String name, String cook) {
            Meal {
                Objects.requireNonNull(cook);
            }
        }
        record Meals(@MergeByKey Map<String, Meal> dishes) {}
        document.write(new Menu(Map.of("a", new Dish("Soup", 5))));
        try {
            document.write(new Meals(Map.of("a", new Meal("Stew", "Eve"))));
            return document.read(Meals.class).dishes().toString();
        } catch (IllegalStateException refusal) {
            return "refused";
        }
    }

    private String editThatEqualsIgnores() {
        document.write(new Tagged(new Tag(1, "old")));
        document.write(new Tagged(new Tag(1, "new")));
        return document.read(Tagged.class).tag().text();
    }

    private String writtenDefault() {
        document.write(new Sound("bell", 3));
        return String.valueOf(document.read(LouderSound.class).volume());
    }

    private String recordOfZeros() {
        document.write(new Dish(null, 0));
        return String.valueOf(document.exists());
    }

    private String removalBesideAnEdit() {
        writeConcurrently(
                new Menu(Map.of("a", new Dish("Soup", 5))),
                new Menu(Map.of()),
                new Menu(Map.of("a", new Dish("Stew", 5))));
        return document.read(Menu.class).dishes().toString();
    }

    private void writeConcurrently(Record start, Record atAnn, Record atBob) {
        document.write(start);
        ann.deltasSince(bob.version()).forEach(bob::receive);
        document.write(atAnn);
        bob.document("doc").write(atBob);
        bob.deltasSince(ann.version()).forEach(ann::receive);
    }

    private String concurrentNulls() {
        writeConcurrently(new Names("a", "b"), new Names(null, "b"), new Names("a", null));
        return String.valueOf(document.exists());
    }

    private String nullInTheFirstField() {
        document.write(new Names("a", "b"));
        document.write(new Names(null, "b"));
        return new TreeMap<>(document.toMap()).toString();
    }

    private String correctedCount() {
        writeConcurrently(new Stock(1), new Stock(0), new Stock(0));
        document.write(new Stock(5));
        return String.valueOf(document.read(Stock.class).count());
    }

    private String elementThatIsAddedAgain() {
        document.write(new Tags(Set.of(new Tag(1, "old"))));
        ann.deltasSince(bob.version()).forEach(bob::receive);
        document.write(new Tags(Set.of()));
        document.write(new Tags(Set.of(new Tag(1, "new"))));
        ann.deltasSince(bob.version()).forEach(bob::receive);
        return bob.document("doc").read(Tags.class).tags().iterator().next().text();
    }

    private String numberInAGenericRecord() {
        document.write(Map.of("row", Map.of("cells", List.of(1))));
        return String.valueOf(document.read(Sheet.class).row().cells().contains(1L));
    }

    private String unusualKey() {
        document.write(new Words(Map.of("", "none")));
        return String.valueOf(Map.of("words", Map.of("", "none")).equals(document.toMap()));
    }
}
