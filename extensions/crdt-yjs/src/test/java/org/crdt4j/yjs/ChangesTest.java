// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** Applying the reported changes to a copy of the values gives the current values of the document. */
final class ChangesTest {

    private final YDocument document = new YDocument(1);
    private final List<YChange> changes = new ArrayList<>();

    @Test
    void textChange_hasSplicesAndAttributes() {
        document.text("notes").insert(0, "Hello Dublin");
        document.onChange(changes::add);
        document.update(() -> {
            document.text("notes").delete(0, 5);
            document.text("notes").insert(0, "In");
            document.text("notes").format(3, 6, Map.of("bold", true));
        });
        RichTextChange change = changes.get(0).text("notes");
        assertEquals(
                "TextChange[splices=[Splice[index=0, removed=5, inserted=In]]]",
                change.text().toString());
        assertEquals(List.of(new RichTextChange.Marked(3, 9, Map.of("bold", true))), change.marked());
        assertEquals(List.of(), changes.get(0).text("title").marked());
    }

    @Test
    void changeInside_hasItsPath() {
        YMap task = document.array("tasks").insertMap(0);
        document.array("tasks").insert(0, "first");
        task.put("title", "x");
        document.onChange(changes::add);
        document.update(() -> {
            task.put("done", true);
            task.remove("title");
        });
        YTypeChange change = changes.get(0).types().get(0);
        assertEquals(List.of("tasks", 1), change.path());
        assertEquals(Map.of("done", true), change.entries());
        assertEquals(java.util.Set.of("title"), change.removed());
    }

    @Test
    void writeThatLosesAgainstAnother_isNoChange() {
        YDocument other = new YDocument(2);
        document.map("meta").put("a", 1);
        other.map("meta").put("a", 2);
        other.onChange(changes::add);
        other.apply(document.encode());
        assertEquals(2, other.map("meta").get("a"));
        assertEquals(List.of(), changes.get(0).types());
    }

    @Test
    void randomChanges_leadToTheSameValues() {
        for (int seed = 1; seed <= Scale.of(200); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<YDocument> peers = List.of(new YDocument(1), new YDocument(2));
            List<Copy> copies = new ArrayList<>();
            for (YDocument peer : peers) {
                Copy copy = new Copy(Described.open(peer));
                peer.store.itemsInABlock = 4;
                peer.onChange(copy::make);
                copies.add(copy);
            }
            for (int step = 0; step < 30; step++) {
                int one = random.nextInt(2);
                if (random.nextInt(3) > 0) {
                    RandomEdits.make(peers.get(one), random);
                } else {
                    peers.get(one)
                            .apply(peers.get(1 - one).updateSince(peers.get(one).stateVector()));
                }
                copies.get(one).check("seed " + seed + ", step " + step);
            }
        }
    }

    /** The values of a document, updated only by its changes. */
    private static final class Copy {
        private final YDocument document;
        private final Map<String, Object> values;
        private final Map<String, List<Map<String, Object>>> marks = new TreeMap<>();

        Copy(YDocument document) {
            this.document = document;
            this.values = mutable(document.value());
            marks.put("t", new ArrayList<>());
        }

        private static Map<String, Object> mutable(Map<?, ?> map) {
            Map<String, Object> copy = new LinkedHashMap<>();
            map.forEach((key, value) -> copy.put((String) key, mutable(value)));
            return copy;
        }

        private static Object mutable(Object value) {
            if (value instanceof Map<?, ?> map) {
                return mutable(map);
            }
            if (value instanceof List<?> list) {
                List<Object> copy = new ArrayList<>();
                list.forEach(element -> copy.add(mutable(element)));
                return copy;
            }
            return value;
        }

        void make(YChange change) {
            /* Outer changes first, since they determine the paths of the inner ones. */
            change.types().stream()
                    .sorted((one, other) ->
                            Integer.compare(one.path().size(), other.path().size()))
                    .filter(type -> !type.path().get(0).equals("x"))
                    .forEach(type -> put(values, type, 0));
            List<Map<String, Object>> ofText = marks.get("t");
            RichTextChange text = change.text("t");
            text.text().splices().forEach(splice -> {
                ofText.subList(splice.index(), splice.index() + splice.removed())
                        .clear();
                for (int i = 0; i < splice.inserted().length(); i++) {
                    ofText.add(splice.index(), Map.of());
                }
            });
            text.marked().forEach(marked -> {
                for (int i = marked.start(); i < marked.end(); i++) {
                    ofText.set(i, marked.marks());
                }
            });
        }

        @SuppressWarnings("unchecked")
        private static void put(Object container, YTypeChange change, int depth) {
            Object key = change.path().get(depth);
            Object inside = container instanceof Map<?, ?> map ? map.get(key) : ((List<?>) container).get((int) key);
            if (depth < change.path().size() - 1) {
                put(inside, change, depth + 1);
                return;
            }
            Object changed = changed(inside, change);
            if (container instanceof Map<?, ?> map) {
                ((Map<Object, Object>) map).put(key, changed);
            } else {
                ((List<Object>) container).set((int) key, changed);
            }
        }

        @SuppressWarnings("unchecked")
        private static Object changed(Object value, YTypeChange change) {
            if (value instanceof String text) {
                StringBuilder out = new StringBuilder(text);
                change.text().text().applyTo(out);
                return out.toString();
            }
            if (value instanceof Map<?, ?> map) {
                change.entries().forEach((key, entry) -> ((Map<Object, Object>) map).put(key, mutable(entry)));
                change.removed().forEach(map::remove);
                return map;
            }
            List<Object> list = (List<Object>) value;
            for (YTypeChange.Splice splice : change.splices()) {
                List<Object> place = list.subList(splice.index(), splice.index() + splice.removed());
                place.clear();
                splice.inserted().forEach(element -> place.add(mutable(element)));
            }
            return list;
        }

        void check(String message) {
            Map<String, Object> expected = mutable(document.value());
            expected.remove("x");
            Map<String, Object> actual = new LinkedHashMap<>(values);
            actual.remove("x");
            assertEquals(show(expected), show(actual), message);
            List<Map<String, Object>> attributes = new ArrayList<>();
            document.text("t").runs().forEach(run -> {
                for (int i = run.content() instanceof String text ? text.length() : 1; i > 0; i--) {
                    attributes.add(run.attributes());
                }
            });
            assertEquals(attributes, marks.get("t"), message);
        }

        private static String show(Object value) {
            if (value instanceof Map<?, ?> map) {
                StringBuilder out = new StringBuilder("{");
                new TreeMap<>(map)
                        .forEach((key, content) -> out.append(key)
                                .append('=')
                                .append(show(content))
                                .append(' '));
                return out.append('}').toString();
            }
            return value instanceof List<?> list
                    ? list.stream().map(Copy::show).toList().toString()
                    : value instanceof byte[] octets ? java.util.Arrays.toString(octets) : String.valueOf(value);
        }
    }
}
