// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import org.jspecify.annotations.Nullable;

/**
 * A shared type: a part of a {@link YDocument} that several users can edit concurrently. It is valid as long as the document, or until it
 * is deleted; then it is empty, and edits are refused.
 */
public abstract sealed class YType permits YText, YArray, YMap, YXmlFragment {

    final Branch branch;

    YType(Branch branch) {
        this.branch = branch;
    }

    /** Returns the object for a branch, always the same one. */
    static YType of(Branch branch) {
        YType view = branch.view;
        if (view == null) {
            view = switch (branch.kind) {
                case Branch.TEXT, Branch.XML_TEXT -> new YText(branch);
                case Branch.MAP, Branch.HOOK -> new YMap(branch);
                case Branch.ELEMENT -> new YXmlElement(branch);
                case Branch.FRAGMENT -> new YXmlFragment(branch);
                default -> new YArray(branch);
            };
            branch.view = view;
        }
        return view;
    }

    abstract String kind();

    /**
     * Returns the content as plain values, including nested types.
     *
     * @return an immutable copy: a {@code String} for a text and for XML, a {@code List} for an array, a {@code Map} for a map
     */
    public Object value() {
        return Plain.of(branch);
    }

    /**
     * Returns whether it was deleted, itself or with a type that contains it.
     *
     * @return true if it can no longer be edited
     */
    public boolean isDeleted() {
        return branch.isDeleted();
    }

    /** Returns its sequence as a text, whatever its kind. Yjs 14 keeps text directly in elements and fragments. */
    public final YText asText() {
        return this instanceof YText text ? text : new YText(branch);
    }

    /** Returns its sequence as an array, whatever its kind. Yjs 14 writes arrays as fragments. */
    public final YArray asArray() {
        return this instanceof YArray array ? array : new YArray(branch);
    }

    /** Returns its keys as a map, whatever its kind: the attributes of a text or an element, or a map of Yjs 14. */
    public final YMap asMap() {
        return this instanceof YMap map ? map : new YMap(branch);
    }

    void edit(Runnable edits) {
        if (branch.isStandIn) {
            throw new IllegalStateException(
                    "this child is no shared type: edit it through asText() or asArray() of its parent");
        }
        if (isDeleted()) {
            throw new IllegalStateException("this " + kind() + " was deleted");
        }
        branch.store.document.update(edits);
    }

    static void checkRange(int index, int count, int length) {
        if (index < 0 || count < 0 || count > length - index) {
            throw new IndexOutOfBoundsException("index " + index + ", count " + count + ", length " + length);
        }
    }

    /** Converts a stored value for applications: a shared type to its object. */
    static @Nullable Object shown(@Nullable Object content) {
        return content instanceof Branch inside ? of(inside) : Plain.ofValue(content);
    }

    @Override
    public String toString() {
        return value().toString();
    }
}
