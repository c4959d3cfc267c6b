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

    /** Returns the content as XML; text is wrapped in an element for each of its attributes. Names are escaped, but any is possible: it is no safe HTML. */
    @Override
    public final String value() {
        return XmlWriter.of(branch, 0);
    }

    /** Returns the number of children. */
    public final int size() {
        return branch.length;
    }

    /**
     * Returns a child. One that is no shared type comes in one that cannot be edited: a character, which Yjs 14 keeps directly in elements, in
     * a {@link YText}; a document in a {@link YMap} with its {@code guid}; any other value in a {@link YArray}. See {@link #asText}.
     *
     * @return usually a {@link YXmlElement} or a {@link YText}
     */
    public final YType get(int index) {
        Objects.checkIndex(index, branch.length);
        Blocks.Place place = branch.blocks().before(index + 1);
        return child(place.item(), place.offset() - 1);
    }

    private YType child(Item item, int offset) {
        if (item.kind == Item.TYPE) {
            return of(item.branch());
        }
        int kind = item.kind == Item.TEXT ? Branch.TEXT : item.kind == Item.DOCUMENT ? Branch.MAP : Branch.ARRAY;
        Branch standIn = new Branch(branch.store, kind, null);
        standIn.isStandIn = true;
        Item only = new Item(item.client, item.clock + offset, item.kind, 1, item.part(offset, offset + 1));
        only.parent = standIn;
        if (item.content instanceof Item.Guest guest) {
            only.content = guest.guid();
            standIn.setLatest("guid", only);
        } else {
            standIn.start = only;
            standIn.length = 1;
        }
        return of(standIn);
    }

    /**
     * Returns all children, as {@link #get} does.
     *
     * @return a copy of the list
     */
    public final List<YType> children() {
        List<YType> children = new ArrayList<>();
        for (Item item = branch.start; item != null; item = item.right) {
            for (int offset = 0; offset < item.visible(); offset++) {
                children.add(child(item, offset));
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
