// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.document.Document;
import org.crdt4j.document.Path;
import org.crdt4j.document.Policy;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.ReplicaObjects;
import org.jspecify.annotations.Nullable;

/** Refuses changes of some components of the documents with a prefix. It compares their values, so it follows declared renames. Immutable. */
final class ReadOnlyRule<U> implements UploadRule<U> {

    private final String prefix;
    private final Class<?> type;
    private final Map<String, Function<Document, @Nullable Object>> readers = new LinkedHashMap<>();

    ReadOnlyRule(String prefix, Class<?> type, List<String> components) {
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        this.type = type;
        if (components.isEmpty()) {
            throw new IllegalArgumentException(
                    "name the components of " + type.getSimpleName() + " that are read-only");
        }
        components.forEach(
                component -> readers.put(component, Policy.ofAny(type).readerOf(component)));
    }

    @Override
    public Verdict check(U user, Upload upload) {
        for (String name : upload.names()) {
            if (!name.startsWith(prefix)) {
                continue;
            } else if (!upload.hasType(name, Document.type())) {
                return Verdict.refuse("'" + name + "' must be a document");
            }
            List<String> misfits = DocumentsRule.newMisfits(upload, name, type).toList();
            for (Map.Entry<String, Function<Document, @Nullable Object>> reader : readers.entrySet()) {
                Object before = read(upload.before(), name, reader.getValue());
                if (misfits.stream()
                                .anyMatch(path -> isWithin(path, reader.getKey()) || isWithin(reader.getKey(), path))
                        || hasOverruledWrite(upload, name, reader.getKey())
                        || !Objects.deepEquals(before, read(upload.after(), name, reader.getValue()))) {
                    return Verdict.refuse("clients cannot change '" + reader.getKey() + "' of '" + name + "'");
                }
            }
        }
        return Verdict.accept();
    }

    private static boolean isWithin(String path, String component) {
        return path.equals(component) || path.startsWith(component + ".");
    }

    /* A write that loses against a later one changes no value, but listeners would hear of it. */
    private static boolean hasOverruledWrite(Upload upload, String name, String component) {
        for (ObjectChange<?> change : upload.changes()) {
            if (change.name().equals(name) && change.change() instanceof MapChange<?, ?> fields) {
                for (Map.Entry<?, ?> field : fields.updated().entrySet()) {
                    if (field.getKey() instanceof Path path
                            && isWithin(String.join(".", path.names()), component)
                            && field.getValue() instanceof Optional<?> report
                            && report.orElse(null) instanceof RegisterChange<?> register
                            && !register.overruled().isEmpty()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /* A component that cannot be read is represented by the reason, so that damaging it counts as a change. */
    private static @Nullable Object read(
            ReplicaObjects objects, String name, Function<Document, @Nullable Object> reader) {
        try {
            return objects.document(name)
                    .read((Document document) -> Optional.ofNullable(reader.apply(document)))
                    .orElse(null);
        } catch (IllegalArgumentException | IllegalStateException | ArithmeticException | CrdtException unreadable) {
            return unreadable.toString();
        }
    }
}
