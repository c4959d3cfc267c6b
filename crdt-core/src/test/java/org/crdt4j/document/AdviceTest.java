// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** The log names each component once that cannot merge as it seems to. */
class AdviceTest {

    record Room(int id, @MergeAs(Kind.LIST) List<String> findings) {}

    record Floor(Room room) {}

    record Tagged(Set<String> tags) {}

    @MergeAs(Kind.DOCUMENT)
    record Point(
            int x,
            Optional<Point> next,
            @MergeAs(Kind.REGISTER) List<String> labels) {}

    record Misleading(
            @MergeAs(Kind.MOVABLE_LIST) List<Room> annotationInAnItem,
            @MergeAs(Kind.LIST) List<Floor> annotationFurtherDown,
            @MergeAs(Kind.LIST) List<Tagged> setInAnItem,
            @MergeAs(Kind.LIST) List<List<String>> listInAList,
            Set<Room> annotationInAnElement,
            @MergeByKey(valuesAs = Kind.LIST) Map<String, List<Room>> annotationInAListInAMap) {}

    record Clear(
            @MergeById("id") List<Room> byId,
            @MergeAs(Kind.LIST) List<Point> values,
            @MergeAs(Kind.REGISTER) List<Room> oneValue,
            @MergeByKey Map<String, Room> records,
            @MergeByKey(valuesAs = Kind.REGISTER) Map<String, List<String>> registers,
            Set<List<String>> elements) {}

    private final ReplicatedDocument document = Replica.builder("ann")
            .codec(Codec.builder()
                    .register(Room.class, 100)
                    .register(Floor.class, 101)
                    .register(Tagged.class, 102)
                    .register(Point.class, 103)
                    .build())
            .open()
            .document("shared");

    private List<String> componentsNamedFor(Record record) {
        return LoggedAdvice.during(() -> {
                    document.write(record, record);
                    document.write(record, record);
                })
                .stream()
                .map(line -> line.substring(record.getClass().getName().length() + 1, line.indexOf(' ')))
                .toList();
    }

    @Test
    void whatCannotMergeAsItSeems_isNamedOnce() {
        Misleading record = new Misleading(List.of(), List.of(), List.of(), List.of(), Set.of(), Map.of());

        assertEquals(
                List.of(
                        "annotationInAnItem",
                        "annotationFurtherDown",
                        "setInAnItem",
                        "listInAList",
                        "annotationInAnElement",
                        "annotationInAListInAMap"),
                componentsNamedFor(record));
    }

    record InRegister(@MergeAs(Kind.COUNTER) int visits) {}

    record InSet(@MergeByKey Map<String, String> labels) {}

    record Inner(@MergeAs(Kind.TEXT) String notes) {}

    record InList(List<Inner> inner) {}

    record OnlyInADocument(@MergeAs(Kind.TEXT) String notes) {}

    @Test
    void annotationOfARecordThatIsStoredOutsideDocuments_isNamedOnce() {
        Codec.Builder classes = Codec.builder();
        List<Class<?>> records =
                List.of(InRegister.class, InSet.class, InList.class, Inner.class, Tagged.class, OnlyInADocument.class);
        records.forEach(type -> classes.register(type, 100 + records.indexOf(type)));
        Replica replica = Replica.builder("ann").codec(classes.build()).open();
        record Holder(@MergeAs(Kind.REGISTER) OnlyInADocument intended) {}

        List<String> lines = LoggedAdvice.during(() -> {
            for (int round = 0; round < 2; round++) {
                replica.register("register").assign(List.of(new InRegister(round)));
                replica.set("set").add(new InSet(Map.of()));
                replica.list("list").add(new InList(List.of()));
                replica.map("map").put("no annotation", new Tagged(Set.of()));
                replica.document("document").write(new Holder(new OnlyInADocument("round " + round)));
            }
        });

        assertEquals(
                List.of("InRegister.visits", "InSet.labels", "Inner.notes"),
                lines.stream()
                        .map(line -> line.replaceFirst(".*annotation of [^ ]*\\$([^ ]*) .*", "$1"))
                        .toList());
    }

    @Test
    void whatIsDeclared_isNotNamed() {
        assertEquals(
                List.of(),
                componentsNamedFor(new Clear(List.of(), List.of(), List.of(), Map.of(), Map.of(), Set.of())));
    }
}
