// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.document.Document;
import org.crdt4j.document.FieldName;
import org.crdt4j.document.Kind;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;

/** Writes fields whose kinds do not fit the record of a document, as a device of release 2.0.0 can. */
@SuppressWarnings("unchecked") // each kind has one class
final class UncheckedEdits {

    private UncheckedEdits() {}

    static void increment(Document document, String... path) {
        edit(document, List.of(path), Kind.COUNTER, live -> ((ResettableCounter) live).increment(1));
    }

    static void assign(Document document, Object value, String... path) {
        edit(document, List.of(path), Kind.REGISTER, live -> ((LastWriterWinsRegister<Object>) live).assign(value));
    }

    static void assignMultiValue(Document document, Object value, String... path) {
        edit(document, List.of(path), Kind.MULTI_VALUE, live -> ((MultiValueRegister<Object>) live).assign(value));
    }

    private static void edit(Document document, List<String> path, Kind kind, Consumer<CausalCrdt<?, ?>> change) {
        if (path.size() == 1) {
            document.updateField(new FieldName(path.getFirst(), kind), change);
        } else {
            document.updateField(
                    new FieldName(path.getFirst(), Kind.DOCUMENT),
                    inner -> edit((Document) inner, path.subList(1, path.size()), kind, change));
        }
    }
}
