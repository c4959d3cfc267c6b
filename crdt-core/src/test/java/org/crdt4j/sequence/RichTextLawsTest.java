// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.testkit.Event;
import org.crdt4j.testkit.History;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.Specification;
import org.crdt4j.testkit.Subject;

/** The laws of {@link RichText}: the text is that of {@link SlowText}, and each character has of each name the latest mark that covers it. */
@Tag("laws")
public final class RichTextLawsTest {

    /** What is done to the text, or a mark of a part; without a value it takes marks away. */
    public record Op(SlowText.Op edit, int end, String name, String value, boolean exactly) {

        public static Op edit(SlowText.Op edit) {
            return new Op(edit, 0, "", "", false);
        }

        /* as an edit it deletes nothing, so that both histories have the same events */
        public static Op mark(int start, int end, String name, String value, boolean exactly) {
            return new Op(SlowText.Op.delete(start, start), end, name, value, exactly);
        }

        boolean isMark() {
            return !name.isEmpty();
        }
    }

    public static Subject<RichText, Causal<RichStore>, RichTextChange, Op> subject() {
        return Subject.of(
                        RichText.type(),
                        (random, text) -> draw(random, text.length()),
                        RichTextLawsTest::apply,
                        new Model())
                .reporting(RichTextLawsTest::reported);
    }

    public static Op draw(RandomGenerator random, int length) {
        if (length == 0 || random.nextInt(3) > 0) {
            return Op.edit(TextLawsTest.draw(random, length));
        }
        int start = random.nextInt(length);
        String value = random.nextInt(4) == 0 ? "" : "v" + random.nextInt(3);
        return Op.mark(
                start,
                start + 1 + random.nextInt(length - start),
                random.nextBoolean() ? "bold" : "link",
                value,
                !value.isEmpty() && random.nextBoolean());
    }

    public static Causal<RichStore> apply(RichText text, Op op) {
        int start = Math.min(op.edit.start(), text.length());
        int end = Math.min(op.end, text.length());
        if (!op.isMark()) {
            return op.edit.kind() == SlowText.Kind.REMOVE_ALL
                    ? text.removeAll()
                    : text.edit(live -> TextLawsTest.apply(live, op.edit));
        }
        if (op.value.isEmpty()) {
            return text.unmark(start, end, op.name);
        }
        return op.exactly ? text.markExactly(start, end, op.name, op.value) : text.mark(start, end, op.name, op.value);
    }

    public static List<Passage> passages(History<Op> history) {
        return new Model().valueOf(history);
    }

    /** A mark between characters; `ended` has those before it that it makes superfluous. */
    private record Marked(Event<Op> event, Dot first, Dot end, Set<Event<Op>> ended) {

        private boolean covers(int index, List<Dot> order) {
            int last = end == null ? order.size() : order.indexOf(end);
            return order.contains(first)
                    && last >= 0
                    && index >= order.indexOf(first)
                    && (index < last || (index == last && event.operation().exactly));
        }

        private boolean covers(Marked older, List<Dot> order) {
            if (!order.contains(older.first) || order.indexOf(older.first) < order.indexOf(first)) {
                return false;
            }
            if (end == null || older.end == null) {
                return end == null;
            }
            int last = order.indexOf(older.end);
            boolean isWithin = event.operation().exactly || !older.event.operation().exactly;
            return last >= 0 && (older.end.equals(end) ? isWithin : last < order.indexOf(end));
        }
    }

    private static final class Model implements Specification<Op> {

        private final SlowText text = new SlowText();
        private final Map<Event<Op>, Marked> marks = new HashMap<>();
        private final Map<Event<Op>, Set<Event<Op>>> cleared = new HashMap<>();

        @Override
        public List<Passage> valueOf(History<Op> history) {
            History<SlowText.Op> edits = history.project(op -> List.of(op.edit));
            SlowText.View view = text.view(edits);
            List<Dot> order = view.order().stream().map(SlowText.Node::name).toList();
            List<Marked> live = live(history, edits);
            live.sort(Comparator.comparing((Marked mark) -> mark.event.time())
                    .thenComparing(mark -> mark.event.dots().get(0)));
            List<Passage> characters = new ArrayList<>();
            for (SlowText.Node node : view.visible()) {
                Map<String, Object> own = new HashMap<>();
                for (Marked mark : live) {
                    if (mark.covers(order.indexOf(node.name()), order)) {
                        Op op = mark.event.operation();
                        own.put(op.name, op.value);
                        own.values().remove("");
                    }
                }
                characters.add(new Passage(String.valueOf(node.unit()), own));
            }
            return joined(characters);
        }

        private List<Marked> live(History<Op> history, History<SlowText.Op> edits) {
            Map<Integer, Event<SlowText.Op>> byIndex = new HashMap<>();
            edits.events().forEach(event -> byIndex.put(event.index(), event));
            List<Marked> live = new ArrayList<>();
            Set<Event<Op>> ended = new HashSet<>();
            for (Event<Op> event : history.events()) {
                if (event.operation().isMark()) {
                    Marked mark = marks.get(event);
                    if (mark == null) {
                        mark = mark(event, history.past(event), edits.past(byIndex.get(event.index())));
                        marks.put(event, mark);
                    }
                    ended.addAll(mark.ended);
                    if (mark.first != null) {
                        live.add(mark);
                    }
                } else if (event.operation().edit.kind() == SlowText.Kind.REMOVE_ALL) {
                    Set<Event<Op>> gone = cleared.get(event);
                    if (gone == null) {
                        gone = new HashSet<>();
                        for (Marked mark : live(history.past(event), edits.past(byIndex.get(event.index())))) {
                            gone.add(mark.event);
                        }
                        cleared.put(event, gone);
                    }
                    ended.addAll(gone);
                }
            }
            live.removeIf(mark -> ended.contains(mark.event));
            return live;
        }

        private Marked mark(Event<Op> event, History<Op> past, History<SlowText.Op> edits) {
            Op op = event.operation();
            SlowText.View view = text.view(edits);
            List<SlowText.Node> visible = view.visible();
            int start = Math.min(op.edit.start(), visible.size());
            int end = Math.min(op.end, visible.size());
            if (start == end) {
                return new Marked(event, null, null, Set.of());
            }
            int last = op.exactly ? end - 1 : end;
            Dot lastName = last == visible.size() ? null : visible.get(last).name();
            Marked mark = new Marked(event, visible.get(start).name(), lastName, new HashSet<>());
            List<Dot> order = view.order().stream().map(SlowText.Node::name).toList();
            live(past, edits).stream()
                    .filter(older -> older.event.operation().name.equals(op.name) && mark.covers(older, order))
                    .forEach(older -> mark.ended.add(older.event));
            return mark;
        }
    }

    private static List<Passage> joined(List<Passage> characters) {
        List<Passage> passages = new ArrayList<>();
        for (Passage next : characters) {
            Passage last = passages.isEmpty() ? null : passages.get(passages.size() - 1);
            if (last != null && last.marks().equals(next.marks())) {
                passages.set(passages.size() - 1, new Passage(last.text() + next.text(), last.marks()));
            } else {
                passages.add(next);
            }
        }
        return passages;
    }

    private static void split(String text, Map<String, Object> marks, int at, List<Passage> characters) {
        for (int index = 0; index < text.length(); index++) {
            characters.add(at + index, new Passage(text.substring(index, index + 1), marks));
        }
    }

    public static List<Passage> reported(Object before, RichTextChange change) {
        List<Passage> characters = new ArrayList<>();
        for (Object passage : (List<?>) before) {
            split(((Passage) passage).text(), ((Passage) passage).marks(), characters.size(), characters);
        }
        for (TextChange.Splice splice : change.text().splices()) {
            characters
                    .subList(splice.index(), splice.index() + splice.removed())
                    .clear();
            split(splice.inserted(), Map.of(), splice.index(), characters);
        }
        for (RichTextChange.Marked marked : change.marked()) {
            characters
                    .subList(marked.start(), marked.end())
                    .replaceAll(character -> new Passage(character.text(), marked.marks()));
        }
        return joined(characters);
    }

    @Property
    void laws(@ForAll long seed) {
        Laws.of(subject()).check(seed);
    }
}
