// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalInternals;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.map.KeyRole;
import org.crdt4j.map.KeyedStore;
import org.crdt4j.sequence.KeyOrder;

/** Lets an empty document show the edits that a delta makes to items of lists that {@linkplain MergeById merge by id}. Not thread-safe. */
@InternalApi
public final class EditedItems {

    private final Supplier<ReplicaContext> contexts;
    private final ReplicaContext writer;

    /** Creates an instance for one object. The supplier returns new contexts of a replica ID that has no events. */
    public EditedItems(Supplier<ReplicaContext> contexts) {
        this.contexts = contexts;
        writer = contexts.get();
    }

    /**
     * Returns a store that adds the items which a delta edits in a list, with no other field than their ids. For another document, it adds
     * the edited fields, which would otherwise be read as the remainder of a removal.
     *
     * @param edits a store within the delta
     * @param whole the store at the same place of the object, which has the delta
     */
    @SuppressWarnings("unchecked") // only the store of a document has the field with the order
    public DotStore<?> outline(DotStore<?> edits, DotStore<?> whole) {
        if (!(whole instanceof DotMap<?, ?> fields) || !fields.containsKey(StoredItems.ORDER)) {
            return additionsFor(edits);
        }
        DotMap<FieldName, KeyedStore<FieldStore>> store = (DotMap<FieldName, KeyedStore<FieldStore>>) whole;
        Document list = new Document(contexts.get());
        list.join(new Causal<>(store, CausalContext.of(store)));
        Document outline = new Document(writer);
        for (String name : StoredItems.namesIn(list)) {
            KeyedStore<FieldStore> item =
                    ((DotMap<FieldName, KeyedStore<FieldStore>>) edits).get(new FieldName(name, Kind.DOCUMENT));
            if (item == null
                    || item.isEmpty()
                    || ((DotMap<?, ?>) item.child().content()).containsKey(StoredItems.ADDED)) {
                continue;
            }
            list.at(name, StoredItems.ADDED.name()).<String>values().stream()
                    .findAny()
                    .ifPresent(id -> {
                        outline.at(name, StoredItems.ADDED.name()).assignMultiValue(id);
                        list.at(name, id).value().ifPresent(outline.at(name, id)::assign);
                        outline.at(StoredItems.ORDER.name())
                                .updateMovableList(order -> new KeyOrder(order).putLast(name));
                    });
        }
        return outline.state().store();
    }

    private DotStore<?> additionsFor(DotStore<?> edits) {
        Document outline = new Document(writer);
        if (edits instanceof DotMap<?, ?> fields) {
            fields.forEach((key, store) -> {
                if (key instanceof FieldName field
                        && store instanceof KeyedStore<?> entry
                        && !KeyRole.WRITTEN.isIn(entry)
                        && !CausalInternals.hasNoContent(
                                FieldObject.type(field.kind()).over(writer, (FieldStore) entry.child()))) {
                    outline.updateField(field, unchanged -> {});
                }
            });
        }
        return outline.isEmpty() ? edits.bottom() : outline.state().store();
    }
}
