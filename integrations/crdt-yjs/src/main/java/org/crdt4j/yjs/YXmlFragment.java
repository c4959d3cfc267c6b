// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A sequence of elements and texts: {@code Y.XmlFragment}, a page of ProseMirror or Tiptap. Its {@link #value} is XML. */
public sealed class YXmlFragment extends YType permits YXmlElement {

    YXmlFragment(Branch branch) {
        super(branch);
    }

    @Override
    String kind() {
        return "XML fragment";
    }

    /** Returns the content as XML; text is wrapped in an element for each of its attributes. */
    @Override
    public final String value() {
        return (String) super.value();
    }

    /** Returns the number of children. */
    public final int size() {
        return branch.length;
    }

    /**
     * Returns a child.
     *
     * @return a {@link YXmlElement} or a {@link YText}
     */
    public final YType get(int index) {
        return (YType) Objects.requireNonNull(YArray.elementAt(branch, index));
    }

    /**
     * Returns all children.
     *
     * @return a copy of the list
     */
    public final List<YType> children() {
        List<YType> children = new ArrayList<>();
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.visible() > 0 && item.kind == Item.TYPE) {
                children.add(of(item.branch()));
            }
        }
        return Collections.unmodifiableList(children);
    }

    /**
     * Inserts an element.
     *
     * @param name its name, for instance {@code paragraph}
     * @return the new element
     */
    public final YXmlElement insertElement(int index, String name) {
        return (YXmlElement) insertType(index, Branch.ELEMENT, Objects.requireNonNull(name, "name"));
    }

    /**
     * Inserts a text.
     *
     * @return the new text
     */
    public final YText insertText(int index) {
        return (YText) insertType(index, Branch.XML_TEXT, null);
    }

    private YType insertType(int index, int kind, @Nullable String name) {
        checkRange(index, 0, size());
        List<YType> inserted = new ArrayList<>(1);
        edit(() -> inserted.add(of(new Editing(branch).insertBranch(index, kind, name))));
        return inserted.get(0);
    }

    /**
     * Deletes children.
     *
     * @param index the index of the first one
     * @param count the number of children
     */
    public final void delete(int index, int count) {
        checkRange(index, count, size());
        if (count > 0) {
            edit(() -> new Editing(branch).delete(index, count));
        }
    }
}
