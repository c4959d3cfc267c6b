// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/**
 * A text with attributes, such as bold and links, and with embedded values, such as pictures: {@code Y.Text} and {@code Y.XmlText}.
 * Concurrent insertions are all kept, each in its place.
 *
 * <p>Indexes count UTF-16 units, like those of {@code String}; an embedded value counts as one, and is U+FFFC in the text. An index within
 * a surrogate pair is refused.
 */
public final class YText extends YType {

    YText(Branch branch) {
        super(branch);
    }

    /**
     * A part of a text with uniform attributes.
     *
     * @param content a {@code String}, or one embedded value or shared type
     * @param attributes the attributes by name
     */
    public record Run(Object content, Map<String, Object> attributes) {}

    @Override
    String kind() {
        return "text";
    }

    /** Returns the text; an embedded value is U+FFFC in it. */
    @Override
    public String value() {
        return Plain.text(branch);
    }

    /**
     * Returns the length.
     *
     * @return the number of UTF-16 units
     */
    public int length() {
        return branch.length;
    }

    /** Inserts text with the attributes of the text before it. */
    public void insert(int index, String text) {
        checkRange(index, 0, length());
        if (!text.isEmpty()) {
            edit(() -> new Editing(branch).insertText(index, text));
        }
    }

    /**
     * Inserts text with exactly these attributes.
     *
     * @param attributes for instance {@code Map.of("bold", true)}; the values must be valid in JSON
     */
    public void insert(int index, String text, Map<String, ?> attributes) {
        checkRange(index, 0, length());
        Map<String, @Nullable Object> checked = checked(attributes);
        if (!text.isEmpty()) {
            edit(() -> new Marks(branch).insert(index, Item.TEXT, text.length(), text, checked));
        }
    }

    /**
     * Inserts an embedded value, such as a picture.
     *
     * @param value a value that the editors support, for instance {@code Map.of("image", address)}; it must be valid in JSON
     */
    public void insertEmbed(int index, Object value, Map<String, ?> attributes) {
        checkRange(index, 0, length());
        Object embedded = Objects.requireNonNull(Values.ofJson(Objects.requireNonNull(value, "value")));
        Map<String, @Nullable Object> checked = checked(attributes);
        edit(() -> new Marks(branch).insert(index, Item.EMBED, 1, embedded, checked));
    }

    /**
     * Embeds a new text, a {@code Y.XmlText}: a block of Lexical.
     *
     * @return the new text
     */
    public YText insertText(int index) {
        return (YText) insertType(index, Branch.XML_TEXT, null);
    }

    /**
     * Embeds a new map. In Lexical it is a line break, or has the properties of the characters that follow.
     *
     * @return the new map
     */
    public YMap insertMap(int index) {
        return (YMap) insertType(index, Branch.MAP, null);
    }

    /**
     * Embeds a new element: a decorator of Lexical, such as a picture.
     *
     * @return the new element
     */
    public YXmlElement insertElement(int index, String name) {
        return (YXmlElement) insertType(index, Branch.ELEMENT, Objects.requireNonNull(name, "name"));
    }

    private YType insertType(int index, int kind, @Nullable String name) {
        checkRange(index, 0, length());
        Branch inserted = new Branch(branch.store, kind, name);
        edit(() -> new Marks(branch).insert(index, Item.TYPE, 1, inserted, Map.of()));
        return of(inserted);
    }

    /**
     * Returns the names of the attributes of the text as a whole. Those of its characters are in {@link #runs}.
     *
     * @return a copy
     */
    public Set<String> attributes() {
        return asMap().keys();
    }

    /**
     * Returns an attribute of the text as a whole.
     *
     * @return its value or shared type, null if there is none
     */
    public @Nullable Object attribute(String name) {
        return asMap().get(name);
    }

    /** Sets an attribute of the text as a whole. For a shared type as the value, use {@link #asMap}. */
    public void setAttribute(String name, @Nullable Object value) {
        asMap().put(name, value);
    }

    /** Removes an attribute of the text as a whole. */
    public void removeAttribute(String name) {
        asMap().remove(name);
    }

    /**
     * Changes some attributes of a part of the text.
     *
     * @param index the start of the part
     * @param count the number of UTF-16 units
     * @param attributes the attributes to change by name; a null value removes one
     */
    public void format(int index, int count, Map<String, ? extends @Nullable Object> attributes) {
        checkRange(index, count, length());
        Map<String, @Nullable Object> checked = checked(attributes);
        if (count > 0) {
            edit(() -> new Marks(branch).format(index, count, checked));
        }
    }

    private static Map<String, @Nullable Object> checked(Map<String, ? extends @Nullable Object> attributes) {
        Map<String, @Nullable Object> checked = new LinkedHashMap<>();
        attributes.forEach((name, value) -> checked.put(Objects.requireNonNull(name, "name"), Values.ofJson(value)));
        return checked;
    }

    /**
     * Deletes a part of the text.
     *
     * @param index the start of the part
     * @param count the number of UTF-16 units
     */
    public void delete(int index, int count) {
        checkRange(index, count, length());
        if (count > 0) {
            edit(() -> new Editing(branch).delete(index, count));
        }
    }

    /**
     * Returns the text with its attributes.
     *
     * @return its parts in order, like {@code toDelta} in Yjs
     */
    public List<Run> runs() {
        return runs(branch);
    }

    static List<Run> runs(Branch branch) {
        ReportSize size = branch.store.reportSize;
        List<Run> runs = new ArrayList<>();
        Map<String, @Nullable Object> now = new LinkedHashMap<>();
        StringBuilder text = new StringBuilder();
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.isActiveMark()) {
                Item.Mark mark = item.mark();
                if (!Values.same(now.get(mark.name()), mark.value())) {
                    flush(text, now, runs, size);
                    Marks.set(now, mark.name(), mark.value());
                }
            } else if (item.kind == Item.TEXT && !item.deleted) {
                text.append(item.text());
            } else if (item.visible() > 0) {
                flush(text, now, runs, size);
                for (Object content : Plain.contents(item)) {
                    Object shown = shown(content);
                    runs.add(new Run(shown == null ? "" : shown, copy(now, size)));
                }
            }
        }
        flush(text, now, runs, size);
        return Collections.unmodifiableList(runs);
    }

    private static void flush(
            StringBuilder text, Map<String, @Nullable Object> attributes, List<Run> runs, ReportSize size) {
        if (text.length() > 0) {
            runs.add(new Run(text.toString(), copy(attributes, size)));
            text.setLength(0);
        }
    }

    /* No value is null, since null ends an attribute. */
    @SuppressWarnings({"unchecked", "NullAway"})
    private static Map<String, Object> copy(Map<String, @Nullable Object> attributes, ReportSize size) {
        size.add(2 * ReportSize.OBJECT);
        size.addValue(attributes);
        Map<String, Object> copy = new LinkedHashMap<>();
        attributes.forEach((name, value) -> copy.put(name, Values.shown(value)));
        return Collections.unmodifiableMap(copy);
    }
}
