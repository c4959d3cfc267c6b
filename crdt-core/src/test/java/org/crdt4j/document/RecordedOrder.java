// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.map.KeyRole;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.set.AddWinsSet;

/** Writes an order with the dots that it has in the recorded serial forms of 0.6.0, which took its list as the witness of an edit. */
public final class RecordedOrder {

    private static final FieldName SIZES = new FieldName("sizes", Kind.LIST);

    private final Document document;
    private final boolean isPartial;
    private boolean needsWitness;

    private RecordedOrder(Document document) {
        this.document = document;
        isPartial = document.hasContent(new FieldName("a", Kind.DOCUMENT));
    }

    /** Writes the order with a number. */
    public static void write(Document document, int number) {
        if (!document.at("name").value().equals(Optional.of("o" + number))) {
            document.inOneDelta(() -> new RecordedOrder(document).write(number));
        }
    }

    private void write(int number) {
        assign("name", "o" + number);
        change(SIZES, (Sequence<Integer> sizes) -> sizes.edit(sizes.snapshot(), List.of(number, 1)));
        if (document.at("tags").elements().isEmpty()) {
            change(new FieldName("tags", Kind.SET), (AddWinsSet<String> tags) -> tags.add("x"));
        }
        assign("parts", Map.of("k", List.of(number)));
        assign("price", BigDecimal.valueOf(number));
        if (needsWitness) {
            document.mark(SIZES, KeyRole.WITNESS);
        }
    }

    private void assign(String name, Object value) {
        change(new FieldName(name, Kind.REGISTER), (LastWriterWinsRegister<Object> register) -> register.assign(value));
    }

    @SuppressWarnings("unchecked") // callers pass the type that belongs to the kind
    private <T> void change(FieldName field, Consumer<T> mutators) {
        boolean isEdit = isPartial && document.hasDot(field);
        boolean isAdded = isPartial && !isEdit && document.has(SIZES, KeyRole.WRITTEN);
        needsWitness |= isAdded;
        KeyRole role = isAdded ? KeyRole.ADDED_LATER : KeyRole.WRITTEN;
        document.change(field, isEdit ? null : role, live -> mutators.accept((T) live));
    }
}
