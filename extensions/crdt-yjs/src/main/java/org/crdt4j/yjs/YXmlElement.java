// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Objects;
import java.util.Set;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/** An element with a name, attributes and children: {@code Y.XmlElement}. */
public final class YXmlElement extends YXmlFragment {

    YXmlElement(Branch branch) {
        super(branch);
    }

    @Override
    String kind() {
        return "XML element";
    }

    /**
     * Returns the name of the element.
     *
     * @return the name, for instance {@code paragraph}
     */
    public String name() {
        return branch.name();
    }

    /**
     * Returns the names of its attributes.
     *
     * @return a copy
     */
    public Set<String> attributes() {
        return YMap.keys(branch);
    }

    /**
     * Returns the value of an attribute.
     *
     * @return its value, null if there is none
     */
    public @Nullable Object attribute(String name) {
        return shown(Editing.get(branch, Objects.requireNonNull(name, "name")));
    }

    /**
     * Sets an attribute.
     *
     * @param value its value; most editors expect strings, ProseMirror also accepts numbers
     */
    public void setAttribute(String name, Object value) {
        Objects.requireNonNull(name, "name");
        Object copy = Values.of(Objects.requireNonNull(value, "value"));
        edit(() -> new Editing(branch).set(name, copy));
    }

    /** Removes an attribute. */
    public void removeAttribute(String name) {
        Objects.requireNonNull(name, "name");
        edit(() -> new Editing(branch).remove(name));
    }
}
