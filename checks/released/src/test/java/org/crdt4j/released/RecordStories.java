// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;

/** Programs for 0.3.0, with records in documents. */
public final class RecordStories implements Stories {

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

    record Dish(@Nullable String name, int price) {}

    record Menu(@MergeByKey Map<String, Dish> dishes) {}

    record Row<V>(@MergeAs(Kind.LIST) List<V> cells) {}

    record Sheet(Row<Long> row) {}

    record Words(@MergeByKey Map<String, String> words) {}

    private final Replica ann = Replica.builder("ann").id(ReplicaId.of(1)).open();
    private final Replica bob = Replica.builder("bob").id(ReplicaId.of(2)).open();
    private final ReplicatedDocument document = ann.document("doc");

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.of(
                "edit that equals ignores", this::editThatEqualsIgnores,
                "written default", this::writtenDefault,
                "record of zeros", this::recordOfZeros,
                "removal beside an edit of a record", this::removalBesideAnEdit,
                "number in a generic record", this::numberInAGenericRecord,
                "unusual key in JSON", this::unusualKey);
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
        document.write(new Menu(Map.of("a", new Dish("Soup", 5))));
        ann.deltasSince(bob.version()).forEach(bob::receive);
        document.write(new Menu(Map.of()));
        bob.document("doc").write(new Menu(Map.of("a", new Dish("Stew", 5))));
        bob.deltasSince(ann.version()).forEach(ann::receive);
        return document.read(Menu.class).dishes().toString();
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
