// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Merges a {@code List} of records item by item, and each item field by field. An item is recognised by its id, wherever it is moved.
 *
 * <pre>{@code
 * record Task(UUID id, String title, boolean done, @MergeAs(Kind.LIST) List<String> notes) {}
 * record Plan(UUID id, @MergeById("id") List<Task> tasks) {}
 * }</pre>
 *
 * <ul>
 * <li>The components of an item merge like those of any record in a document, and may be such lists themselves. The item's record needs no
 * registration with the codec.
 * <li>A concurrent move and edit both take effect. Of concurrent moves of one item, the latest wins.
 * <li>A removal wins over concurrent edits and moves of the item, so an item is shown whole or not at all.
 * <li>If two replicas add the same id, there is one item, whose fields merge. A removal cancels only the additions that its author has seen.
 * <li>A write with a null item, a null id or the same id twice is refused, and changes nothing.
 * </ul>
 *
 * <p>Only the changed fields and positions are sent. {@link RecordList} changes one item without reading the others. Together with {@link
 * MergeByKey}, this annotation applies to the values of a map.
 *
 * <p>A listener gets the path {@code tasks/ID/done} for a changed field, {@code tasks/ID} for an added or removed item, and
 * <code>tasks/&#64;order</code> if the order may have changed. It can ignore <code>tasks/ID/&#64;id</code>, which is a field of the library.
 *
 * <p>In JSON the list is an array. Writing JSON can change, move and remove items. A new item is refused, because only its record says how its
 * fields merge, so convert it to that record first.
 *
 * <p>A document that has stored the component as a register, a list or a movable list keeps its items, and merges them as before until
 * {@link RecordList#convert} is called.
 *
 * <p>A write of the enclosing record compares a reference for each item. The next read builds only the items that have changed.
 * Each such list takes two of the {@linkplain Document#MAX_DEPTH levels of nesting} of its document.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin puts it on the field
public @interface MergeById {

    /** {@return the name of the item's component that is its id: a string, an integer, a {@code UUID}, a {@code LocalDate}, an {@code Instant} or a {@code Duration}} */
    String value();
}
