// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.document.Policy;
import org.crdt4j.replica.ReplicaObjects;

/** Refuses objects with a prefix that cannot be read as documents of a record. Immutable. */
final class DocumentsRule<U> implements UploadRule<U> {

    private final String prefix;
    private final Class<?> type;

    DocumentsRule(String prefix, Class<?> type) {
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        this.type = type;
        Policy<?> unused = Policy.ofAny(type); // a record that cannot be used fails when the server starts
    }

    @Override
    public Verdict check(U user, Upload upload) {
        for (String name : upload.names()) {
            if (!name.startsWith(prefix)) {
                continue;
            } else if (!upload.hasType(name, Document.type())) {
                return Verdict.refuse("'" + name + "' must be a document");
            }
            Optional<String> misfit = newMisfits(upload, name, type).findFirst();
            if (misfit.isPresent()) {
                return Verdict.refuse("'" + name + "' is not a valid " + type.getSimpleName() + ": '" + misfit.get()
                        + "' is written as another kind of field");
            }
            /* A fault that the document already has is not that of this change. */
            Map<List<String>, String> faults = faultsOf(upload.after(), name);
            if (!faults.isEmpty()) {
                faultsOf(upload.before(), name).forEach(faults::remove);
            }
            if (!faults.isEmpty()) {
                return Verdict.refuse("'" + name + "' is not a valid " + type.getSimpleName() + ": "
                        + faults.values().iterator().next());
            }
        }
        return Verdict.accept();
    }

    /** Returns the components under whose names an upload has created fields of other kinds. Reading the record would ignore these. */
    static Stream<String> newMisfits(Upload upload, String name, Class<?> type) {
        Function<Document, Set<String>> misfits = Policy.ofAny(type)::misfitsIn;
        return upload.after().document(name).read(misfits).stream()
                .filter(path -> !upload.before().document(name).read(misfits).contains(path));
    }

    /* Returns the faults by the paths of the hidden parts. The empty path is that of the whole record. */
    private Map<List<String>, String> faultsOf(ReplicaObjects objects, String name) {
        Map<List<String>, String> faults = new LinkedHashMap<>();
        try {
            objects.document(name)
                    .read((Document document) -> DocumentInternals.hiddenParts(document, Policy.ofAny(type)))
                    .forEach((path, refusal) -> {
                        if (refusal.getCause() != null) { // without a cause, a removal has left the part
                            faults.put(path.names(), reasonOf(refusal));
                        }
                    });
            Optional<?> unused =
                    objects.document(name).read(document -> DocumentInternals.readUnlessAbsent(document, type));
        } catch (RuntimeException unreadable) { // the constructor of the record may throw anything
            faults.put(List.of(), reasonOf(unreadable));
        }
        return faults;
    }

    private static String reasonOf(RuntimeException unreadable) {
        Throwable cause = Objects.requireNonNullElse(unreadable.getCause(), unreadable);
        return Objects.requireNonNullElse(cause.getMessage(), String.valueOf(unreadable.getMessage()));
    }
}
