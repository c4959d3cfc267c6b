// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;

/** Edits records in documents. Each step writes values that contain its number. */
public final class RecordsHistoryProgram implements AnyRecords {

    enum Level {
        LOW,
        HIGH
    }

    @MergeAs(Kind.DOCUMENT)
    record Customer(String name, Level level, int credit) {}

    record Album(Set<String> photos, @MergeAs(Kind.COUNTER) long views) {}

    @MergeAs(Kind.DOCUMENT)
    record Receipt(String shop, String buyer) {
        Receipt {
            Objects.requireNonNull(shop, "shop");
            Objects.requireNonNull(buyer, "buyer");
        }
    }

    record Task(String id, String title, Set<String> tags) {}

    record Shop(
            String title,
            @MergeAs(Kind.TEXT) String notes,
            Optional<Customer> owner,
            Optional<Album> cover,
            @MergeByKey Map<String, Customer> customers,
            @MergeByKey Map<String, Album> albums,
            @MergeByKey Map<String, Receipt> receipts,
            @MergeById("id") List<Task> tasks) {}

    private final List<Replica> replicas = new ArrayList<>();
    private String model = "";
    private long seconds;

    @Override
    public void begin(String newModel) {
        model = newModel;
        seconds = 1;
        replicas.forEach(Replica::close);
        replicas.clear();
        for (int id = 1; id <= 3; id++) {
            replicas.add(AnyRelease.withId(Replica.builder("replica-" + id), ReplicaId.of(id))
                    .time(() -> Instant.ofEpochSecond(seconds))
                    .ticker(() -> seconds * 1_000_000_000L)
                    .open());
        }
        replicas.get(0).document("doc").write(created(model, "", 1));
        send(0, 1);
        send(0, 2);
    }

    private void send(int from, int to) {
        replicas.get(from).deltasSince(replicas.get(to).version()).forEach(replicas.get(to)::receive);
    }

    private static Record created(String part, String key, int number) {
        Customer customer = new Customer("name" + number, Level.LOW, number);
        Album album = new Album(Set.of("photo" + number), number);
        Receipt receipt = new Receipt("shop" + number, "buyer" + number);
        return switch (part) {
            case "customer", "customers", "owner" -> customer;
            case "album", "albums", "cover" -> album;
            case "receipt", "receipts" -> receipt;
            case "tasks" -> new Task(key, "title" + number, Set.of("tag" + number));
            case "shop" ->
                new Shop(
                        "title" + number,
                        "notes",
                        Optional.of(customer),
                        Optional.of(album),
                        Map.of("a", customer),
                        Map.of("a", album),
                        Map.of("a", receipt),
                        List.of((Task) created("tasks", "a", number)));
            default -> throw new IllegalArgumentException(part);
        };
    }

    @Override
    public Map<String, String> perform(String action, int replica, String path, int number) {
        seconds++;
        Replica acting = replicas.get(replica);
        ReplicatedDocument document = acting.document("doc");
        Class<? extends Record> type = created(model, "", 1).getClass();
        Map<String, String> shown = new TreeMap<>();
        show("outcome", shown, () -> {
            if (action.equals("RECEIVE")) {
                send(number, replica);
                return "received";
            }
            VersionVector before = acting.version();
            change(
                    document,
                    type,
                    action,
                    Stream.of(path.split("/", -1)).skip(1).toList(),
                    number);
            return acting.version().equals(before) ? "no event" : "event";
        });
        show("find", shown, () -> document.find(type));
        show("read", shown, () -> document.read(type));
        show("json", shown, () -> acting.plainValue("doc"));
        return shown;
    }

    private <R extends Record> void change(
            ReplicatedDocument document, Class<R> type, String action, List<String> path, int number) {
        Consumer<UnaryOperator<@Nullable Object>> update = change -> {
            if (document.find(type).isPresent()) {
                AnyRelease.updateOrCreate(document, type, old -> type.cast(changed(old, path, change)));
            }
        };
        switch (action) {
            case "WRITE" -> document.write(created(model, "", number));
            case "WRITE_BACK" -> document.find(type).ifPresent(document::write);
            case "DELETE" -> document.delete();
            case "KEEP" -> AnyRelease.updateOrCreate(document, type, old -> old);
            case "PUT" -> update.accept(old -> created(path.get(0), path.get(path.size() - 1), number));
            case "REMOVE" -> update.accept(old -> null);
            case "EDIT" -> update.accept(old -> edited(old, number));
            default -> throw new IllegalArgumentException(action);
        }
    }

    private static @Nullable Object edited(@Nullable Object old, int number) {
        if (old instanceof Set<?> elements) {
            return Stream.concat(elements.stream(), Stream.of("added" + number)).collect(Collectors.toSet());
        }
        if (old instanceof Long count) {
            return count + number;
        }
        if (old instanceof Level level) {
            return level == Level.LOW ? Level.HIGH : Level.LOW;
        }
        if (old instanceof Integer) {
            return number % 3 == 0 ? 0 : number;
        }
        return old == null ? null : old + "+" + number;
    }

    /* Returns a value with a change at a path. Null stands for an absent part, inside which nothing changes. */
    private static @Nullable Object changed(
            @Nullable Object value, List<String> path, UnaryOperator<@Nullable Object> change) {
        if (value instanceof Optional<?> optional) {
            return Optional.ofNullable(changed(optional.orElse(null), path, change));
        }
        if (path.isEmpty() || value == null) {
            return path.isEmpty() ? change.apply(value) : null;
        }
        Map<String, @Nullable Object> parts = partsOf(value);
        parts.put(path.get(0), changed(parts.get(path.get(0)), path.subList(1, path.size()), change));
        if (value instanceof Record) {
            try {
                return value.getClass()
                        .getDeclaredConstructors()[0]
                        .newInstance(parts.values().toArray());
            } catch (ReflectiveOperationException failure) {
                throw new LinkageError("cannot create " + parts, failure);
            }
        }
        parts.values().removeIf(Objects::isNull);
        return value instanceof List ? new ArrayList<>(parts.values()) : parts;
    }

    /* An item of a list is found by its id, and any other element by its text. */
    private static Map<String, @Nullable Object> partsOf(Object value) {
        Map<String, @Nullable Object> parts = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, part) -> parts.put(key.toString(), part));
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(element -> parts.put(
                    String.valueOf(
                            element instanceof String
                                    ? element
                                    : partsOf(element).get("id")),
                    element));
        } else {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                try {
                    parts.put(component.getName(), component.getAccessor().invoke(value));
                } catch (ReflectiveOperationException failure) {
                    throw new LinkageError("cannot read " + component, failure);
                }
            }
        }
        return parts;
    }

    private static void show(String name, Map<String, String> shown, Supplier<Object> call) {
        try {
            flatten(name, call.get(), shown);
        } catch (RuntimeException failure) {
            shown.put(name, "throws " + failure.getClass().getSimpleName());
        }
    }

    private static void flatten(String path, @Nullable Object value, Map<String, String> shown) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(content -> flatten(path, content, shown));
        } else if (value instanceof Record || value instanceof Map || value instanceof Collection) {
            Map<String, @Nullable Object> parts = partsOf(value);
            shown.put(path, "{}");
            parts.forEach((name, part) -> flatten(path + "/" + name, part, shown));
            if (path.endsWith("/tasks") && parts.size() > 1) {
                parts.keySet()
                        .forEach(id -> shown.put(
                                path + "/" + id + "/@order", parts.keySet().toString()));
            }
        } else {
            shown.put(path, String.valueOf(value));
        }
    }
}
