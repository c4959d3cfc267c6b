// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.crdt4j.spaces.simulation.Place.Trait.ANY_STRING;
import static org.crdt4j.spaces.simulation.Place.Trait.ANY_VALUE;
import static org.crdt4j.spaces.simulation.Place.Trait.COUNTS;
import static org.crdt4j.spaces.simulation.Place.Trait.ITEMS;
import static org.crdt4j.spaces.simulation.Place.Trait.OVERWRITES;
import static org.crdt4j.spaces.simulation.Place.Trait.PROTECTED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.RecordList;

/** The fields of a document as {@link Place}s: by their paths and through records, in a document alone and in one inside a map. */
final class DocumentPlaces {

    /** The document whose price the rule {@code readOnly} protects. */
    static final String PLAN = "plan/";

    /** A price has the number of its edit above this. */
    private static final long LEAST_PRICE = 1_000;

    static final String RATE = "rate/";

    record Priced(long price) {}

    record Task(
            String id,
            String title,
            String note,
            @MergeAs(Kind.TEXT) String remark) {}

    record Owners(@MergeByKey Map<String, String> owners) {}

    record Tags(Set<String> tags) {}

    record Body(@MergeAs(Kind.TEXT) String body) {}

    record Hours(@MergeAs(Kind.COUNTER) long hours) {}

    record Steps(@MergeAs(Kind.LIST) List<String> steps) {}

    record Stock(@MergeByKey(MapKind.COUNTERS) Map<String, Long> stock) {}

    private final List<Place<?>> all = new ArrayList<>();
    private final List<Place.Site<Document>> sites =
            List.of(Sites.document("plan"), Sites.inMap("plans", Document.type()));

    private DocumentPlaces() {}

    static List<List<Place<?>>> groups() {
        List<List<Place<?>>> groups = new ArrayList<>();
        List<Consumer<DocumentPlaces>> parts =
                List.of(DocumentPlaces::paths, DocumentPlaces::records, DocumentPlaces::items);
        for (Consumer<DocumentPlaces> part : parts) {
            DocumentPlaces places = new DocumentPlaces();
            part.accept(places);
            groups.add(places.all);
        }
        return groups;
    }

    static Place<?> price() {
        return new Place<Document>(
                        "price of plan",
                        Sites.document("plan"),
                        (it, edit) -> it.at("price").assign(LEAST_PRICE + edit.number),
                        it -> it.at("price").<Long>value().map(price -> Edit.word(price - LEAST_PRICE)))
                .with(PROTECTED, OVERWRITES);
    }

    /** Returns fields of the document in which the servers keep changing a protected price. */
    static Place<?> besideRate() {
        return new Place<Document>(
                        "fields of rate",
                        Sites.document("rate"),
                        (it, edit) -> it.at(edit.author).assign(edit.word()),
                        it -> it.toMap().toString())
                .with(OVERWRITES, Place.Trait.NO_DEFAULTS);
    }

    private void field(
            String name,
            BiConsumer<Document, Edit> write,
            Function<Document, Object> query,
            Consumer<Place<Document>> more) {
        for (Place.Site<Document> site : sites) {
            Place<Document> place = new Place<>(name + " of " + site.object("").replace("/", ""), site, write, query);
            more.accept(place);
            all.add(place);
        }
    }

    private void paths() {
        field(
                "register",
                (it, edit) -> it.at("values", edit.author).assign(edit.value()),
                shown("values"),
                place -> place.removing(
                                (it, edit) -> it.at("values", edit.author).remove())
                        .with(ANY_VALUE, OVERWRITES));
        field(
                "multiValue",
                (it, edit) -> it.at("options", edit.author).assignMultiValue(edit.value()),
                shown("options"),
                place -> place.with(ANY_VALUE, OVERWRITES));
        field(
                "counter",
                (it, edit) -> it.at("deep", "count").increment(edit.amount()),
                it -> it.at("deep", "count").count(),
                place -> place.clearing(it -> it.at("deep", "count").remove()).with(COUNTS));
        field(
                "set",
                (it, edit) -> it.at("set").add(edit.value()),
                shown("set"),
                place -> place.removing((it, edit) -> it.at("set").remove(edit.value()))
                        .clearing(it -> it.at("set").remove())
                        .with(ANY_VALUE));
        field(
                "flag",
                (it, edit) -> it.at("flags", Edit.word(edit.number)).enable(),
                it -> IntStream.range(0, 500)
                        .mapToObj(Edit::word)
                        .filter(word -> it.at("flags", word).isEnabled())
                        .toList(),
                place -> place.removing((it, edit) ->
                                it.at("flags", Edit.word(edit.number)).disable())
                        .with(Place.Trait.KEEPS_REMOVED));
        field(
                "text",
                (it, edit) -> it.at("text").updateText(text -> Places.type(text, edit)),
                it -> it.at("text").text(),
                place -> place.removing((it, edit) -> it.at("text").updateText(text -> Places.erase(text, edit))));
        field(
                "richText",
                (it, edit) -> it.at("rich").updateRichText(text -> Places.type(text, edit)),
                it -> it.at("rich").passages(),
                place -> place.removing((it, edit) -> it.at("rich").updateRichText(text -> Places.erase(text, edit))));
        field(
                "list",
                (it, edit) -> it.at("list").updateList(list -> Places.insert(list, edit)),
                shown("list"),
                place -> place.removing((it, edit) -> it.at("list").updateList(list -> Places.remove(list, edit)))
                        .with(ANY_VALUE));
        field(
                "movableList",
                (it, edit) -> it.at("movable").updateMovableList(list -> Places.insert(list, edit)),
                shown("movable"),
                place -> place.removing(
                                (it, edit) -> it.at("movable").updateMovableList(list -> Places.remove(list, edit)))
                        .moving((it, edit) -> it.at("movable").updateMovableList(list -> Places.move(list, edit)))
                        .with(ANY_VALUE));
    }

    /* Each record has one component, and leaves the other fields of the document alone. */
    private void records() {
        field(
                "record with a map",
                (it, edit) -> it.updateOrCreate(
                        Owners.class,
                        old -> new Owners(
                                changed(new HashMap<>(old.owners), map -> map.put(edit.author, edit.word())))),
                shown("owners"),
                place -> place.removing((it, edit) -> it.updateOrCreate(
                                Owners.class,
                                old -> new Owners(changed(new HashMap<>(old.owners), map -> map.remove(edit.author)))))
                        .with(ANY_STRING, OVERWRITES));
        field(
                "record with a set",
                (it, edit) -> it.updateOrCreate(
                        Tags.class, old -> new Tags(changed(new HashSet<>(old.tags), set -> set.add(edit.word())))),
                shown("tags"),
                place -> place.removing((it, edit) -> it.updateOrCreate(
                                Tags.class,
                                old -> new Tags(changed(new HashSet<>(old.tags), set -> set.remove(edit.word())))))
                        .with(ANY_STRING));
        field(
                "record with a text",
                (it, edit) -> it.updateOrCreate(Body.class, old -> new Body(old.body + edit.letter())),
                shown("body"),
                place -> place.removing((it, edit) ->
                        it.updateOrCreate(Body.class, old -> new Body(old.body.replace(edit.letter(), "")))));
        field(
                "record with a counter",
                (it, edit) -> it.updateOrCreate(Hours.class, old -> new Hours(old.hours + edit.amount())),
                it -> it.read(Hours.class).hours,
                place -> place.with(COUNTS));
        field(
                "record with a list",
                (it, edit) -> it.updateOrCreate(
                        Steps.class,
                        old -> new Steps(changed(new ArrayList<>(old.steps), list -> list.add(edit.word())))),
                shown("steps"),
                place -> place.removing((it, edit) -> it.updateOrCreate(
                                Steps.class,
                                old -> new Steps(
                                        changed(new ArrayList<>(old.steps), list -> list.remove(edit.word())))))
                        .with(ANY_STRING));
        field(
                "record with counts",
                (it, edit) -> it.updateOrCreate(
                        Stock.class,
                        old -> new Stock(Map.of("key", old.stock.getOrDefault("key", 0L) + edit.amount()))),
                it -> it.read(Stock.class).stock.getOrDefault("key", 0L),
                place -> place.with(COUNTS));
    }

    private void items() {
        field(
                "items",
                DocumentPlaces::writeItem,
                shown("tasks"),
                place -> place.removing((it, edit) -> tasks(it).remove(edit.id()))
                        .moving((it, edit) -> tasks(it).moveToEnd(edit.id()))
                        .hiding((it, edit) ->
                                it.at("tasks", edit.id(), edit.component).value())
                        .with(ANY_STRING, ITEMS));
    }

    private static void writeItem(Document document, Edit edit) {
        if (edit.item == edit) {
            tasks(document).add(new Task(edit.id(), edit.word(), null, ""));
            return;
        }
        tasks(document).update(edit.id(), old -> switch (edit.component) {
            case "title" -> new Task(old.id, edit.word(), old.note, old.remark);
            case "note" -> new Task(old.id, old.title, edit.word(), old.remark);
            default -> new Task(old.id, old.title, old.note, old.remark + edit.letter());
        });
    }

    private static RecordList<Task> tasks(Document document) {
        return document.at("tasks").records(Task.class, "id");
    }

    private static Function<Document, Object> shown(String field) {
        return document -> String.valueOf(document.toMap().get(field));
    }

    private static <C> C changed(C copy, Consumer<C> change) {
        change.accept(copy);
        return copy;
    }
}
