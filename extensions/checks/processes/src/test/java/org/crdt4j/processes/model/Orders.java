// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.RecordList;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.replica.ReplicaObjects;

/**
 * The objects of {@link SpaceName#ORDERS}. A transaction has an id such as {@code cy1-7}, and writes it to some {@link Part}s. Reading gives
 * an entry such as {@code cy1-7:TEXT} for each time that a part has it.
 */
public final class Orders {

    /** The object that has a time to live. Nothing is expected of its content. */
    public static final String BRIEF = "brief";

    public static final String SHEET = "sheet";
    public static final Set<String> NAMES = Set.of("tags", "entries", "letter", "steps", "counts", SHEET, BRIEF);

    /** The transactions of one device have numbers below this, since each takes two bits of its count. */
    public static final int MOST = 30;

    private static final String DEFAULT = "default of ";
    private static final Pattern ENTRY = Pattern.compile("<([\\w-]+:[A-Z]+)");

    /** What the servers do with a transaction. */
    public enum Sort {
        PLAIN,
        /** Its values have a mark that a rule refuses. */
        MARKED,
        /** It also changes the price, which {@code readOnly} refuses. */
        PRICED,
        /** Its first value exceeds a message. */
        LARGE
    }

    /** Where a transaction writes. */
    public enum Part {
        SET,
        MAP,
        LIST,
        /** Adds an item to a list with ids. */
        ITEM,
        TEXT,
        /** Edits the item of the preceding transaction. */
        NOTE,
        COUNT
    }

    public record Line(String id, String title, String note) {}

    public record Sheet(long price, @MergeById("id") List<Line> lines) {}

    private Orders() {}

    public static void writeDefaults(ReplicaObjects objects, String variant) {
        objects.list("steps").add(DEFAULT + variant);
        objects.map("entries").put("default", variant);
        objects.text("letter").append(variant);
        objects.document(SHEET).write(new Sheet(0, List.of(new Line("default", variant, null))));
    }

    public static void write(ReplicaObjects objects, String id, Sort sort, List<Part> parts) {
        String device = id.substring(0, id.indexOf('-'));
        int number = Integer.parseInt(id.substring(device.length() + 1));
        for (Part part : parts) {
            String padding = sort == Sort.LARGE && part == parts.get(0) ? "x".repeat(Setup.MAX_MESSAGE_BYTES) : "";
            String value = "<" + id + ":" + part + (sort == Sort.MARKED ? "!>" : ">") + padding;
            switch (part) {
                case SET -> objects.set("tags").add(value);
                case MAP -> objects.map("entries").put(id, value);
                case LIST -> objects.list("steps").add(value);
                case TEXT -> objects.text("letter").append(value);
                case ITEM -> changeLines(objects, lines -> lines.add(new Line(id, value, null)));
                case NOTE ->
                    changeLines(
                            objects,
                            lines -> lines.update(
                                    device + "-" + (number - 1), line -> new Line(line.id, line.title, value)));
                case COUNT -> objects.counterMap("counts").increment(device, 1L << (2 * number));
            }
        }
        if (sort == Sort.PRICED) {
            objects.document(SHEET).update(sheet -> sheet.at("price").assign(1L + number));
        }
    }

    private static void changeLines(ReplicaObjects objects, Consumer<RecordList<Line>> change) {
        objects.document(SHEET).update(sheet -> change.accept(sheet.at("lines").records(Line.class, "id")));
    }

    private static String values(ReplicaObjects objects) {
        return List.of(
                        objects.set("tags").snapshot(),
                        objects.map("entries").snapshot(),
                        objects.list("steps").snapshot(),
                        objects.text("letter").toString(),
                        objects.document(SHEET).toMap())
                .toString();
    }

    public static boolean hasMark(ReplicaObjects objects) {
        return values(objects).contains("!>");
    }

    /** Returns what must be in no copy but that of its author: a mark, a price, or initial content twice. */
    public static boolean hasWrongContent(ReplicaObjects objects) {
        return hasMark(objects)
                || objects.document(SHEET).read(Sheet.class).price() != 0
                || objects.<String>list("steps").stream()
                                .filter(it -> it.startsWith(DEFAULT))
                                .count()
                        > 1;
    }

    /** Returns the sorted entries. */
    public static List<String> read(ReplicaObjects objects) {
        List<String> entries = new ArrayList<>();
        ENTRY.matcher(values(objects)).results().forEach(found -> entries.add(found.group(1)));
        objects.<String>counterMap("counts").snapshot().forEach((device, count) -> {
            for (int number = 0; number < MOST; number++) {
                int times = count.shiftRight(2 * number).intValue() & 3;
                entries.addAll(Collections.nCopies(times, device + "-" + number + ":" + Part.COUNT));
            }
        });
        Collections.sort(entries);
        return entries;
    }
}
