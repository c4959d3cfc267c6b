// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.crdt4j.internal.NamedHistory;
import org.jspecify.annotations.Nullable;

/** Finds the {@link NamedHistory} of the registered classes. Thread-safe. */
final class NamedHistories {

    private final Map<Class<?>, KnownClass> byClass;

    private final Map<Class<?>, Optional<NamedHistory>> found = new ConcurrentHashMap<>();

    NamedHistories(Map<Class<?>, KnownClass> byClass) {
        this.byClass = byClass;
    }

    @Nullable
    NamedHistory historyOf(Class<?> type) {
        KnownClass known = byClass.get(type);
        return known == null
                ? null
                : found.computeIfAbsent(type, any -> of(known)).orElse(null);
    }

    private static Optional<NamedHistory> of(KnownClass known) {
        if (known instanceof RecordClass record
                && record.places().stream().map(RecordPlace::part).anyMatch(NamedHistories::isChanged)) {
            return Optional.of(ofRecord(record.places()));
        }
        if (known instanceof EnumClass type
                && !(type.renamed().isEmpty() && type.removed().isEmpty())) {
            return Optional.of(ofEnum(type));
        }
        return Optional.empty();
    }

    private static boolean isChanged(ClassHistory.Part part) {
        return part.names().size() > 1 || part.isAdded() || part.fate() != ClassHistory.Fate.PRESENT;
    }

    /* A name belongs to the component that began with it. A second such component gets its position appended, as in a document. */
    private static NamedHistory ofRecord(List<RecordPlace> places) {
        List<String> firstNames = new ArrayList<>();
        for (RecordPlace place : places) {
            String first = place.part().first();
            firstNames.add(firstNames.contains(first) ? first + "#" + (firstNames.size() + 1) : first);
        }
        NamedHistory history = new NamedHistory(new HashMap<>(), new HashMap<>());
        for (int index = 0; index < places.size(); index++) {
            ClassHistory.Part part = places.get(index).part();
            List<String> names = Stream.concat(
                            Stream.of(firstNames.get(index)),
                            part.names().stream().filter(name -> isOfOne(name, places)))
                    .distinct()
                    .toList();
            if (part.fate() != ClassHistory.Fate.PRESENT) {
                continue;
            }
            history.names().put(part.name(), names);
            if (part.isAdded()) {
                history.defaults().put(part.name(), places.get(index).absent());
            }
        }
        return history;
    }

    private static boolean isOfOne(String name, List<RecordPlace> places) {
        return places.stream()
                        .filter(place -> place.part().names().contains(name))
                        .count()
                == 1;
    }

    private static NamedHistory ofEnum(EnumClass type) {
        Map<String, List<String>> names = new HashMap<>();
        BiConsumer<String, Enum<?>> add =
                (name, constant) -> names.computeIfAbsent(constant.name(), none -> new ArrayList<>())
                        .add(name);
        type.constants().forEach(add);
        type.removed().forEach(add);
        for (Enum<?> renamed : type.renamed().keySet()) {
            if (!type.constants().containsKey(renamed.name())) {
                add.accept(renamed.name(), renamed);
            }
        }
        return new NamedHistory(names, Map.of());
    }
}
