// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.internal.CollectionConverter;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.testkit.RecordEdit.Effect;
import org.jspecify.annotations.Nullable;

/**
 * Makes lists, sets and maps. It treats each as a map from what identifies an element to that element.
 *
 * @param declared the type of the collection
 * @param keys makes the keys of a map; null for a list or a set
 * @param elements makes the elements, or the values of a map
 * @param id the component that identifies an item of a list, or null
 */
record CollectionShape(
        Type declared,
        @Nullable Shape keys,
        Shape elements,
        @Nullable RecordPart id) implements Shape {

    @Override
    public Object random(Random random, int depth) {
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (int left = depth >= MAX_DEPTH ? 0 : random.nextInt(4); left > 0; left--) {
            Map.Entry<Object, Object> entry = randomEntry(random, depth);
            entries.putIfAbsent(entry.getKey(), entry.getValue());
        }
        return collectionOf(entries);
    }

    private Map.Entry<Object, Object> randomEntry(Random random, int depth) {
        Object element = Objects.requireNonNull(elements.random(random, depth + 1), "an element");
        return Map.entry(
                keys == null ? identityOf(element) : Objects.requireNonNull(keys.random(random, depth + 1), "a key"),
                element);
    }

    private Object identityOf(Object element) {
        if (id != null) {
            return Objects.requireNonNull(id.valueIn(element), "an id");
        }
        return isSet() ? element : Shape.textOf(element);
    }

    private boolean isSet() {
        return Set.class.isAssignableFrom(Shapes.classOf(declared));
    }

    @Override
    public List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth) {
        List<RecordEdit> edits = new ArrayList<>();
        Map<Object, Object> entries = entriesOf(value);
        Map.Entry<Object, Object> added = depth >= MAX_DEPTH ? null : randomEntry(random, depth);
        if (added != null && !entries.containsKey(added.getKey())) {
            String text = "gets " + Shape.textOf(added.getValue())
                    + (keys == null ? "" : " at " + Shape.textOf(added.getKey()));
            edits.add(edit(text, Effect.CHANGES, all -> all.putIfAbsent(added.getKey(), added.getValue()) == null)
                    .at(added.getKey()));
        }
        entries.forEach((key, element) -> {
            String name = String.valueOf(keys == null && id == null ? Shape.textOf(element) : key);
            edits.add(edit("loses " + name, Effect.ofRemoving(element), all -> all.remove(key) != null)
                    .at(key));
            if (keys == null && !isSet()) {
                edits.add(edit("has " + name + " moved to its end", Effect.CHANGES, all -> moveToEnd(all, key)));
            }
            for (RecordEdit inner : isSet() ? List.<RecordEdit>of() : elements.editsOf(element, random, depth + 1)) {
                RecordEdit edit = inner.within(key, name, (all, change) -> with(all, key, change));
                edits.add(keys == null && id == null ? edit.whole() : edit);
            }
        });
        return edits;
    }

    private static boolean moveToEnd(Map<Object, Object> entries, Object key) {
        Object element = entries.remove(key);
        return element != null && entries.put(key, element) == null;
    }

    private RecordEdit edit(String text, Effect effect, Predicate<Map<Object, Object>> change) {
        return RecordEdit.of(text, effect, value -> changed(value, change));
    }

    private Object with(@Nullable Object value, Object key, RecordEdit.Change change) {
        return changed(value, all -> all.computeIfPresent(key, (any, element) -> change.apply(element)) != null);
    }

    /* the change returns whether it has found what it needs */
    private Object changed(@Nullable Object value, Predicate<Map<Object, Object>> change) {
        Map<Object, Object> entries = entriesOf(value);
        if (!change.test(entries)) {
            throw new RecordEdit.Unfit(null);
        }
        return collectionOf(entries);
    }

    private Map<Object, Object> entriesOf(@Nullable Object value) {
        Map<Object, Object> entries = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.entrySet().stream()
                    .sorted(Comparator.comparing(entry -> Shape.textOf(entry.getKey())))
                    .forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
        } else if (value instanceof Collection<?> all) {
            /* The order of a set that a constructor has copied differs from run to run. */
            (isSet() ? all.stream().sorted(Comparator.comparing(Shape::textOf)) : all.stream())
                    .forEach(element -> entries.put(identityOf(element), element));
        }
        return entries;
    }

    private Object collectionOf(Map<Object, Object> entries) {
        Object collection;
        if (keys != null) {
            collection = Collections.unmodifiableMap(entries);
        } else {
            collection = isSet()
                    ? Collections.unmodifiableSet(new LinkedHashSet<>(entries.values()))
                    : List.copyOf(entries.values());
        }

        return CollectionConverter.of(declared).convert(collection);
    }
}
