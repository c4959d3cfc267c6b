// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/**
 * A list of values and shared types: {@code Y.Array}. Concurrent insertions are all kept, each in its place.
 *
 * <p>Values are null, booleans, numbers, strings, byte arrays, and lists and maps of these. A whole number is returned as an {@code
 * Integer} if it fits into 32 bits, otherwise as a {@code Double}; a {@code BigInteger} is a JavaScript bigint. Values are immutable: to
 * change one, replace it.
 */
public final class YArray extends YType {

    YArray(Branch branch) {
        super(branch);
    }

    @Override
    String kind() {
        return "array";
    }

    /** Returns all elements; shared types are converted to plain values. */
    @Override
    public List<@Nullable Object> value() {
        return Plain.list(branch, 0);
    }

    /** Returns the number of elements. */
    public int size() {
        return branch.length;
    }

    /**
     * Returns an element.
     *
     * @return the value, or the shared type
     */
    public @Nullable Object get(int index) {
        return elementAt(branch, index);
    }

    static @Nullable Object elementAt(Branch branch, int index) {
        Objects.checkIndex(index, branch.length);
        Blocks.Place place = branch.blocks().before(index + 1);
        return shown(Plain.contents(place.item()).get(place.offset() - 1));
    }

    /**
     * Inserts values.
     *
     * @param index the index of the first value
     * @throws IllegalArgumentException if JavaScript has no such value
     */
    public void insertAll(int index, List<? extends @Nullable Object> values) {
        checkRange(index, 0, size());
        List<@Nullable Object> copies = new ArrayList<>(values.size());
        values.forEach(value -> copies.add(Values.of(value)));
        if (!copies.isEmpty()) {
            edit(() -> new Editing(branch).insertValues(index, copies));
        }
    }

    /**
     * Inserts a value.
     *
     * @throws IllegalArgumentException if JavaScript has no such value
     */
    public void insert(int index, @Nullable Object value) {
        insertAll(index, Collections.singletonList(value));
    }

    /**
     * Adds a value at the end.
     *
     * @throws IllegalArgumentException if JavaScript has no such value
     */
    public void add(@Nullable Object value) {
        insert(size(), value);
    }

    /**
     * Inserts a new text.
     *
     * @return the new text
     */
    public YText insertText(int index) {
        return (YText) insertType(index, Branch.TEXT);
    }

    /**
     * Inserts a new array.
     *
     * @return the new array
     */
    public YArray insertArray(int index) {
        return (YArray) insertType(index, Branch.ARRAY);
    }

    /**
     * Inserts a new map.
     *
     * @return the new map
     */
    public YMap insertMap(int index) {
        return (YMap) insertType(index, Branch.MAP);
    }

    /**
     * Inserts a new XML fragment.
     *
     * @return the new fragment
     */
    public YXmlFragment insertXml(int index) {
        return (YXmlFragment) insertType(index, Branch.FRAGMENT);
    }

    /**
     * Inserts a document. It is read as {@code Map.of("guid", guid)}.
     *
     * @param guid the name under which peers synchronise its content
     */
    public void insertDocument(int index, String guid) {
        checkRange(index, 0, size());
        Item.Guest guest = new Item.Guest(Objects.requireNonNull(guid, "guid"), Map.of());
        Editing editing = new Editing(branch);
        edit(() -> editing.insertAfter(editing.cutAt(index), Item.DOCUMENT, 1, guest));
    }

    private YType insertType(int index, int kind) {
        checkRange(index, 0, size());
        List<YType> inserted = new ArrayList<>(1);
        edit(() -> inserted.add(of(new Editing(branch).insertBranch(index, kind, null))));
        return inserted.get(0);
    }

    /**
     * Deletes elements.
     *
     * @param index the index of the first one
     * @param count the number of elements
     */
    public void delete(int index, int count) {
        checkRange(index, count, size());
        if (count > 0) {
            edit(() -> new Editing(branch).delete(index, count));
        }
    }
}
