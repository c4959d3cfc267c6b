// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.Contents;
import org.crdt4j.map.KeptReads;
import org.crdt4j.sequence.KeyOrder;
import org.jspecify.annotations.Nullable;

/**
 * A list of records that {@linkplain MergeById merges by id}. {@link StoredItems} describes its fields.
 *
 * <p>A document may hold the list as whole values, from the time before it got the annotation. It is then read and written that way until
 * it is {@linkplain #convert converted}: if every write converted it, two replicas would double the content of the items and bring back
 * removed ones. If a document holds both forms, the whole values with other ids follow the items, and the next change takes them over.
 *
 * @param item the form of an item
 * @param id the name of the item's component that is the id
 * @param advice names the list in refusals and in the log
 */
record ListForm(FieldForm item, String id, Advice advice)
        implements CompoundForm, KeptReads.Reader<FieldName, KeptItems> {

    static final List<Kind> FORMER_KINDS = List.of(Kind.MOVABLE_LIST, Kind.LIST, Kind.REGISTER);

    /** Looks up the id on each use, since the item's record may be the one that is being mapped when this form is created. */
    ItemForm items() {
        return ItemForm.of(item, id, advice);
    }

    private FieldForm formerForm(Kind kind) {
        ValueForm value = item.form();
        ValueForm list = value.inList();
        return new FieldForm(kind, kind == Kind.REGISTER ? list : value, null, null);
    }

    /** Returns the kind in which the list is stored as whole values, if it is. */
    static Optional<Kind> formerKindAt(List<Place> places) {
        for (Kind kind : FORMER_KINDS) {
            if (Place.anyHas(places, kind)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    @Override
    public Read read(Function<Kind, List<Object>> fields, @Nullable Document document, String name, int depth) {
        ItemForm form = items();
        List<Object> lists = fields.apply(Kind.DOCUMENT);
        Optional<List<?>> values = wholeValues(fields, document, name, depth);
        if (lists.isEmpty()) {
            return Read.of(values);
        }
        if (lists.size() == 1 && values.isEmpty() && !item.hasMutableValues()) {
            KeptItems kept = keptIn((Document) lists.get(0), form, depth);
            if (!kept.items().isEmpty() && !item.hasMutableValues()) { // this read may have met the first mutable item
                return new Read.Value(kept.asList());
            }
        }
        Map<String, Read> items = itemsOf(form, lists, depth);
        values.ifPresent(all -> all.forEach(value -> items.putIfAbsent(form.nameOf(value), new Read.Value(value))));
        return new Read.Value(List.copyOf(items.values().stream()
                .map(Read::orNull)
                .filter(Objects::nonNull)
                .toList()));
    }

    private KeptItems keptIn(Document list, ItemForm form, int depth) {
        return list.reads()
                .read(
                        list.frozenStore(),
                        this,
                        (earlier, changed) -> earlier == null
                                ? KeptItems.of(list, form, depth)
                                : earlier.with(changed, list, form, depth));
    }

    @Override
    public KeptItems without(KeptItems kept, List<FieldName> fields) {
        return kept.without(fields);
    }

    private Map<String, Read> itemsOf(ItemForm form, List<Object> lists, int depth) {
        Map<String, Read> items = new LinkedHashMap<>();
        for (Object live : lists) {
            Document list = (Document) live;
            for (String name : StoredItems.namesIn(list)) {
                Read read = form.read(list, name, depth);
                if (!(read instanceof Read.None)) {
                    items.putIfAbsent(name, read);
                }
            }
            if (items.isEmpty() && list.field(StoredItems.ORDER).isEmpty()) {
                list.keys()
                        .forEach(field -> UnreadFields.inList(this, list, field)
                                .ifPresent(reason -> list.addSign(OtherVersions.Sign.OTHER_KIND)));
            }
        }
        return items;
    }

    private Optional<List<?>> wholeValues(
            Function<Kind, List<Object>> fields, @Nullable Document document, String name, int depth) {
        for (Kind kind : FORMER_KINDS) {
            List<Object> stored = fields.apply(kind);
            if (!stored.isEmpty()) {
                advice.once(
                        "former kind",
                        "is stored as a " + kind
                                + " in a document, so its items there merge as whole values: call convert() of"
                                + " its RecordList at one replica, once no older version of the record writes it");
                Object shown = formerForm(kind)
                        .valueOfAll(stored, document, name, depth)
                        .orNull();
                if (!(shown instanceof List<?> values) || values.size() < sizeOf(stored.get(0))) {
                    throw new IncompatibleTypeException(
                            "the field " + name + " holds items as whole values that cannot be" + " read here: keep "
                                    + item.form().type().getName() + " registered with the codec");
                }
                return Optional.of(values);
            }
        }
        return Optional.empty();
    }

    private static int sizeOf(Object live) {
        Object value = ((Crdt<?, ?>) live).value();
        Object content = value instanceof Optional<?> register ? register.orElse(null) : value;
        return content instanceof Collection<?> values ? values.size() : 0;
    }

    @Override
    public void compare(List<Place> places, @Nullable Object before, @Nullable Object after, WritePlan plan) {
        if (after == null) {
            remove(places, List.of(Kind.DOCUMENT), plan);
            remove(places, FORMER_KINDS, plan);
            return;
        }
        ItemForm form = items();
        Optional<Kind> former = formerKindAt(places);
        ChangedItems changes = former.isEmpty() && places.size() == 1 && before instanceof List<?> read
                ? changesAt(places.get(0), form, read, (List<?>) after, plan)
                : null;
        if (changes != null) {
            StoredItems stored = new StoredItems(places.get(0));
            plan.movedItems.note(this, places.get(0), changes.read.keySet(), changes.wanted.keySet());
            Consumer<KeyOrder> arrangement = plan.purpose == WritePlan.Purpose.TRIAL && changes.arrangement != null
                    ? order -> changes.wanted.keySet().forEach(order::putLast)
                    : changes.arrangement;
            stored.compare(changes.read, changes.wanted, editsOf(form, stored), arrangement, plan);
            return;
        }
        Map<String, Object> wanted = form.byUniqueName(places.get(0), (List<?>) after);
        if (former.isPresent() && !item.isAt(places)) {
            formerForm(former.get()).compare(places, before, after, plan);
        } else {
            write(form, places, form.byName(before), wanted, plan);
        }
    }

    /* The document of a trial has no items, so it takes the changes that its write has found. */
    private @Nullable ChangedItems changesAt(
            Place place, ItemForm form, List<?> before, List<?> after, WritePlan plan) {
        ChangedItems known = plan.changedItems.get(place.names());
        if (plan.purpose == WritePlan.Purpose.TRIAL && known != null && known.areBetween(before, after)) {
            return known;
        }
        ChangedItems changes = ChangedItems.between(form, before, after, () -> presentAt(place, form));
        if (changes != null) {
            plan.changedItems.put(place.names(), changes);
        }
        return changes;
    }

    private @Nullable KeptItems presentAt(Place place, ItemForm form) {
        try {
            return !item.hasMutableValues() && place.live(Kind.DOCUMENT).orElse(null) instanceof Document list
                    ? keptIn(list, form, place.names().size())
                    : null;
        } catch (CrdtException | ArithmeticException _) {
            return null; // an item that cannot be read does not prevent a change of the others
        }
    }

    private static StoredItems.ItemEdits<Object> editsOf(ItemForm form, StoredItems stored) {
        return (name, old, now, plan) -> form.compare(stored, name, old, now, plan);
    }

    /** Adds the edits that store the whole values of a list as items. */
    void convert(Place place, WritePlan plan) {
        ItemForm form = items();
        Object shown = shownAt(List.of(place));
        write(form, List.of(place), form.byName(shown), form.byUniqueName(place, (List<?>) shown), plan);
    }

    /** Returns the list without its hidden items. */
    Object shownAt(List<Place> places) {
        Place first = places.get(0);
        Read read = read(
                kind -> Place.liveAt(places, kind),
                first.document(),
                first.toString(),
                first.names().size());
        return Objects.requireNonNullElse(read.orNull(), List.of());
    }

    private void write(
            ItemForm form, List<Place> places, Map<String, Object> before, Map<String, Object> after, WritePlan plan) {
        List<Place> lists = new ArrayList<>(places);
        lists.removeIf(place -> !place.has(Kind.DOCUMENT));
        StoredItems stored = new StoredItems(lists.isEmpty() ? places.get(0) : lists.remove(0));
        boolean takesOver = !lists.isEmpty() || formerKindAt(places).isPresent();
        if (takesOver) {
            /* A hidden item cannot be written to the first list, and must not be removed with another one. */
            itemsOf(
                            form,
                            Place.liveAt(lists, Kind.DOCUMENT),
                            stored.list().names().size())
                    .values()
                    .forEach(Read::orThrow);
            form.byName(shownAt(places)).forEach((name, present) -> {
                /* an item that is stored elsewhere is written as a new one, unless this write removes it */
                if (!stored.has(name) && Contents.areSame(before.remove(name), after.get(name))) {
                    after.put(name, present);
                }
            });
        }
        plan.movedItems.note(this, places.get(0), before.keySet(), after.keySet());
        stored.compare(before, after, editsOf(form, stored), plan);
        if (takesOver) {
            remove(lists, List.of(Kind.DOCUMENT), plan);
            remove(places, FORMER_KINDS, plan);
        }
    }

    private static void remove(List<Place> places, List<Kind> kinds, WritePlan plan) {
        places.forEach(place -> kinds.forEach(kind -> plan.add(() -> place.removeOnly(kind))));
    }
}
