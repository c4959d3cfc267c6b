// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/**
 * Values and shared types by key: {@code Y.Map}. If a key is written concurrently, all peers keep the same value. Values are those of
 * {@link YArray}.
 */
public final class YMap extends YType {

    YMap(Branch branch) {
        super(branch);
    }

    @Override
    String kind() {
        return "map";
    }

    /** Returns all keys with their values; shared types are converted to plain values. */
    @Override
    public Map<String, @Nullable Object> value() {
        return Plain.map(branch, 0);
    }

    /**
     * Returns the keys that have a value.
     *
     * @return a copy
     */
    public Set<String> keys() {
        return keys(branch);
    }

    static Set<String> keys(Branch branch) {
        Set<String> keys = new TreeSet<>();
        branch.map.forEach((key, item) -> {
            if (!item.deleted) {
                keys.add(key);
            }
        });
        return Collections.unmodifiableSet(keys);
    }

    /**
     * Returns the value of a key.
     *
     * @return the value, or the shared type; null if there is none
     */
    public @Nullable Object get(String key) {
        return shown(Editing.get(branch, Objects.requireNonNull(key, "key")));
    }

    /**
     * Sets the value of a key.
     *
     * @throws IllegalArgumentException if JavaScript has no such value
     */
    public void put(String key, @Nullable Object value) {
        Objects.requireNonNull(key, "key");
        Object copy = Values.of(value);
        edit(() -> new Editing(branch).set(key, copy));
    }

    /**
     * Sets a new text as the value of a key, replacing the previous value.
     *
     * @return the new text
     */
    public YText putText(String key) {
        return (YText) putType(key, Branch.TEXT);
    }

    /**
     * Sets a new array as the value of a key, replacing the previous value.
     *
     * @return the new array
     */
    public YArray putArray(String key) {
        return (YArray) putType(key, Branch.ARRAY);
    }

    /**
     * Sets a new map as the value of a key, replacing the previous value.
     *
     * @return the new map
     */
    public YMap putMap(String key) {
        return (YMap) putType(key, Branch.MAP);
    }

    /**
     * Sets a new XML fragment as the value of a key, replacing the previous value.
     *
     * @return the new fragment
     */
    public YXmlFragment putXml(String key) {
        return (YXmlFragment) putType(key, Branch.FRAGMENT);
    }

    /**
     * Sets a document as the value of a key, replacing the previous value. It is read as {@code Map.of("guid", guid)}.
     *
     * @param guid the name under which peers synchronise its content
     */
    public void putDocument(String key, String guid) {
        Objects.requireNonNull(key, "key");
        Item.Guest guest = new Item.Guest(Objects.requireNonNull(guid, "guid"), Map.of());
        edit(() -> new Editing(branch).set(key, Item.DOCUMENT, guest));
    }

    private YType putType(String key, int kind) {
        Objects.requireNonNull(key, "key");
        List<YType> put = new ArrayList<>(1);
        edit(() -> put.add(of(new Editing(branch).setBranch(key, kind))));
        return put.get(0);
    }

    /** Removes a key. */
    public void remove(String key) {
        Objects.requireNonNull(key, "key");
        edit(() -> new Editing(branch).remove(key));
    }
}
