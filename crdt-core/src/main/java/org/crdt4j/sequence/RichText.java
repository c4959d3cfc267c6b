// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Stamped;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.LastWriterWins;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.crdt.TextChange;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Text} whose parts have marks, such as bold, links and comments, that several replicas edit at once (rich text CRDT).
 *
 * <p>A mark has a name and a value. Marks of different names do not touch each other; where concurrent ones of one name overlap, the latest counts. The ends
 * of a mark stay beside their characters, so what is typed within a part has its marks. What is typed right after it has them too ({@link #mark}, for bold), or
 * not ({@link #markExactly}, for links and comments); what is typed right before it has not. Comments that may overlap need a name each.
 *
 * <p>Deltas may come in any order, late, twice and with gaps; a mark shows once both of its ends are here. An edit takes what it takes in a text, and a copy of
 * the references to its leaves; asking for marks O(marks log marks). Not thread-safe.
 *
 * <p>Litt, Lim, Kleppmann, van Hardenberg, "Peritext: A CRDT for Collaborative Rich Text Editing", 2022.
 */
public final class RichText extends CausalCrdt<RichStore, RichTextChange> implements Editable {

    private static final CausalType<RichText, RichStore, RichTextChange> TYPE =
            new CausalType<>("rich-text", RichStore.EMPTY, RichText::new, RichStore.format());

    private final Recorder recorder = new Recorder();

    /**
     * An empty text.
     *
     * @param replicaContext its surroundings
     */
    public RichText(ReplicaContext replicaContext) {
        this(replicaContext, RichStore.EMPTY);
    }

    private RichText(ReplicaContext replicaContext, RichStore store) {
        super(replicaContext, store);
    }

    /**
     * The type.
     *
     * @return its descriptor
     */
    public static CausalType<RichText, RichStore, RichTextChange> type() {
        return TYPE;
    }

    private Order order() {
        return store().text().order();
    }

    private Text child() {
        return within(new Text(replicaContext(), store().text()));
    }

    /**
     * The length.
     *
     * @return how many UTF-16 units there are
     */
    public int length() {
        return order().length();
    }

    /**
     * The text without its marks.
     *
     * @return the text now
     */
    public String text() {
        return child().value();
    }

    /** The text in parts that have the same marks. */
    @Override
    public List<Passage> value() {
        return Marking.of(store()).passages(order());
    }

    /**
     * The marks of a character.
     *
     * @param index where, from 0
     * @return the values by their names
     * @throws IndexOutOfBoundsException if there is none
     */
    public Map<String, Object> marksAt(int index) {
        return Map.copyOf(Marking.of(store()).at(Objects.checkIndex(index, length())));
    }

    /**
     * Edits the text, by any methods of {@link Text}.
     *
     * @param edits calls mutators of the text
     * @return one delta of all of them; it says nothing if they do nothing
     */
    public Causal<RichStore> edit(Consumer<? super Text> edits) {
        RichStore before = store();
        Text child = child();
        Step step = recorder.step();
        int recorded = step == null ? 0 : step.size();
        Causal<SequenceStore> delta = child.inOneDelta(() -> child.record(step, () -> edits.accept(child)));
        if (delta.isBottom()) {
            return new Causal<>(RichStore.EMPTY, CausalContext.empty());
        }
        RichStore after = new RichStore(storeOf(child), before.marks());
        if (step != null && !before.marks().isEmpty()) {
            step.keepEnds(recorded, MarkEnds.of(before, after.text().order()));
        }
        return committed(before, after, RichStore.ofText(delta.store()), delta.context());
    }

    private Causal<RichStore> committed(RichStore before, RichStore after, RichStore said, CausalContext context) {
        Causal<RichStore> delta = commit(after, said, context);
        if (isObserved()) {
            report(change(before, after));
        }
        return delta;
    }

    /**
     * Inserts text.
     *
     * @param index before which unit, or the length for the end
     * @param text what to insert
     * @return the delta
     * @throws IndexOutOfBoundsException if there is no such place
     * @throws IllegalArgumentException if the place is within a surrogate pair, or the text has half of one
     */
    public Causal<RichStore> insert(int index, CharSequence text) {
        return typed(live -> live.insert(index, text));
    }

    /**
     * Adds text at the end.
     *
     * @param text what to add
     * @return the delta
     * @throws IllegalArgumentException if the text has half a surrogate pair
     */
    public Causal<RichStore> append(CharSequence text) {
        return typed(live -> live.append(text));
    }

    /**
     * Removes a part of the text.
     *
     * @param start where it begins
     * @param end where it ends
     * @return the delta
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public Causal<RichStore> delete(int start, int end) {
        return edit(live -> live.delete(start, end));
    }

    /**
     * Replaces a range. The new text gets the marks of the first replaced character; a link only if the last one has it too.
     *
     * @param start the index of the first unit
     * @param end the index after the last unit
     * @param text the replacement
     * @return the delta
     * @throws IndexOutOfBoundsException if the range is invalid
     * @throws IllegalArgumentException if one end is within a surrogate pair, or if the text contains half of one
     */
    public Causal<RichStore> replace(int start, int end, CharSequence text) {
        return typed(live -> live.replace(start, end, text));
    }

    /**
     * Applies the changes that were made in a copy of the plain text, as {@link Text#edit} does. Unchanged text keeps its marks.
     *
     * @param before the original copy
     * @param after the changed copy
     * @return the delta, which is empty if nothing differs
     * @throws IllegalArgumentException if the text contains half a surrogate pair
     */
    public Causal<RichStore> edit(String before, String after) {
        return typed(live -> live.edit(before, after));
    }

    /* Edits the text, and then corrects the marks of new text that lies beside removed characters. */
    private Causal<RichStore> typed(Consumer<? super Text> edits) {
        if (store().marks().isEmpty()) {
            return edit(edits);
        }
        return inOneDelta(() -> {
            RichStore before = store();
            edit(edits);
            for (Inheritance.Correction missing : Inheritance.corrections(before, store())) {
                write(missing.start(), missing.end(), missing.name(), missing.value(), missing.exactly());
            }
        });
    }

    /**
     * Marks a part of the text, and what is typed right after it, as is usual for bold.
     *
     * @param start where it begins
     * @param end where it ends
     * @param name what the mark is about
     * @param value what it says
     * @return the delta; it says nothing if the part is empty
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public Causal<RichStore> mark(int start, int end, String name, Object value) {
        return write(start, end, name, Objects.requireNonNull(value, "value"), false);
    }

    /**
     * Marks a part of the text, and not what is typed right after it, as is usual for links and comments.
     *
     * @param start where it begins
     * @param end where it ends
     * @param name what the mark is about
     * @param value what it says
     * @return the delta; it says nothing if the part is empty
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public Causal<RichStore> markExactly(int start, int end, String name, Object value) {
        return write(start, end, name, Objects.requireNonNull(value, "value"), true);
    }

    /**
     * Takes the marks of a name away from a part of the text, and from what is typed right after it.
     *
     * @param start where it begins
     * @param end where it ends
     * @param name what the marks are about
     * @return the delta; it says nothing if the part is empty
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public Causal<RichStore> unmark(int start, int end, String name) {
        return write(start, end, name, null, false);
    }

    private Causal<RichStore> write(int start, int end, String name, @Nullable Object value, boolean exactly) {
        Objects.checkFromToIndex(start, end, length());
        child().checkPlace(start);
        child().checkPlace(end);
        replicaContext().admit(Objects.requireNonNull(name, "name"));
        if (value != null) {
            replicaContext().admit(value);
        }
        if (start == end) {
            return new Causal<>(RichStore.EMPTY, CausalContext.empty());
        }
        Order order = order();
        Dot first = Cursors.nameAt(order, start);
        Dot last = exactly ? Cursors.nameAt(order, end - 1) : end == length() ? null : Cursors.nameAt(order, end);
        return write(new Mark(name, value, first, last, exactly));
    }

    /* ends the older marks that do not show any more wherever this one does */
    private Causal<RichStore> write(Mark mark) {
        HybridTimestamp latest = HybridTimestamp.ZERO;
        Map<String, DotFun<Stamped<Mark>>> touched = new HashMap<>();
        for (Map.Entry<String, DotFun<Stamped<Mark>>> entry : store().marks().entries()) {
            HybridTimestamp time = LastWriterWins.latest(entry.getValue());
            latest = time.compareTo(latest) > 0 ? time : latest;
            boolean isCovered = entry.getValue().values().stream()
                    .allMatch(old -> Marking.covers(mark, Objects.requireNonNull(old.value()), order()));
            if (isCovered) {
                touched.put(entry.getKey(), DotFun.empty());
            }
        }
        HybridTimestamp time = replicaContext().nextTimestamp(latest);
        Dot event = replicaContext().nextDot();
        touched.put(event.toString(), DotFun.of(event, new Stamped<>(time, mark)));
        return replace(touched);
    }

    private Causal<RichStore> replace(Map<String, DotFun<Stamped<Mark>>> touched) {
        RichStore before = store();
        MutableCausalContext context = new MutableCausalContext();
        Map<String, DotFun<Stamped<Mark>>> replaced = new HashMap<>();
        DotMap<String, DotFun<Stamped<Mark>>> marks = before.marks();
        Owner editor = isObserved() ? new Owner() : owner(); // the report compares them with those before
        for (Map.Entry<String, DotFun<Stamped<Mark>>> entry : touched.entrySet()) {
            DotFun<Stamped<Mark>> old = before.marks().get(entry.getKey());
            if (old != null) {
                old.forEachDot(context::add);
                replaced.put(entry.getKey(), old);
            }
            entry.getValue().forEachDot(context::add);
        }
        for (Map.Entry<String, DotFun<Stamped<Mark>>> entry : touched.entrySet()) {
            marks = marks.put(entry.getKey(), entry.getValue(), editor);
        }
        Step step = recorder.step();
        if (step != null) {
            step.add(new MarkChange(replaced, touched).with(mark -> MarkEnds.atVisible(mark, order())));
        }
        return committed(
                before,
                new RichStore(before.text(), marks),
                RichStore.ofMarks(DotMap.of(touched, true)),
                context.snapshot());
    }

    @Override
    public void recordIn(History history, Runnable edits) {
        recorder.recordIn(history, edits);
    }

    /** Undoes the latest step of which something is left. Marks that it had replaced are there again; a text that comes back has the marks of its place. */
    @Override
    public Causal<RichStore> undo(History history) {
        return inOneDelta(() -> history.undo(this::revert));
    }

    @Override
    public Causal<RichStore> redo(History history) {
        return inOneDelta(() -> history.redo(this::revert));
    }

    private Names.@Nullable Renaming revert(Step.Change change, Step reverse) {
        AtomicReference<Names.@Nullable Renaming> renaming = new AtomicReference<>();
        if (change instanceof MarkChange marks) {
            Map<String, DotFun<Stamped<Mark>>> reverted = marks.reverted(store(), replicaContext());
            if (!reverted.isEmpty()) {
                recorder.record(reverse, () -> replace(reverted));
            }
        } else if (change instanceof MarkEnds ends) {
            moveMarks((key, mark) -> ends.marks().getOrDefault(key, mark));
        } else {
            recorder.record(reverse, () -> edit(text -> renaming.set(text.revert(change, reverse))));
        }
        Names.Renaming renamed = renaming.get();
        if (renamed != null) {
            moveMarks((key, mark) -> mark.renamed(renamed));
        }
        return renamed;
    }

    /* Gives marks other ends. They keep their keys and times, so earlier steps still find them, and later marks still win. */
    private void moveMarks(BiFunction<String, Mark, Mark> move) {
        Map<String, DotFun<Stamped<Mark>>> moved = new HashMap<>();
        store().marks().forEach((key, marks) -> {
            Stamped<Mark> last = marks.value(marks.size() - 1);
            Mark mark = move.apply(key, Objects.requireNonNull(last.value()));
            if (!mark.equals(last.value()) && MarkEnds.canPlace(mark, order())) {
                Stamped<Mark> placed = new Stamped<>(last.time(), MarkEnds.atVisible(mark, order()));
                moved.put(key, DotFun.of(replicaContext().nextDot(), placed));
            }
        });
        if (!moved.isEmpty()) {
            recorder.record(null, () -> replace(moved));
        }
    }

    @Override
    public Cursor cursor(int index) {
        return child().cursor(index);
    }

    @Override
    public Cursor cursorBefore(int index) {
        return child().cursorBefore(index);
    }

    @Override
    public int indexOf(Cursor cursor) {
        return child().indexOf(cursor);
    }

    /**
     * Whether all characters that have come have a place. Those wait that were inserted beside others which are still to come.
     *
     * @return whether none waits
     */
    public boolean isComplete() {
        return child().isComplete();
    }

    /** Whether no character is visible. */
    @Override
    public boolean isVacant() {
        return length() == 0;
    }

    @Override
    public @Nullable RichTextChange change(RichStore before, RichStore after) {
        TextChange text = child().change(before.text(), after.text());
        TextChange spliced = text == null ? new TextChange(List.of()) : text;
        Marking marking = Marking.of(before);
        marking.apply(spliced);
        List<RichTextChange.Marked> marked = marking.differencesTo(Marking.of(after));
        return text == null && marked.isEmpty() ? null : new RichTextChange(spliced, marked);
    }

    @Override
    protected void forEachVisibleDot(RichStore present, DotConsumer action) {
        new Text(replicaContext(), present.text()).forEachVisibleDot(action);
        present.marks().forEachDot(action);
    }

    /** Keeps the characters at which marks begin and end. */
    @Override
    protected RichStore compact(RichStore present, VersionVector stable, Owner editor) {
        MutableCausalContext ends = new MutableCausalContext();
        present.marks()
                .forEach((key, marks) -> marks.values().forEach(stamped -> {
                    Mark mark = Objects.requireNonNull(stamped.value());
                    ends.add(mark.first().replica(), mark.first().counter());
                    if (mark.end() != null) {
                        ends.add(mark.end().replica(), mark.end().counter());
                    }
                }));
        SequenceStore text = present.text()
                .compacted(replicaContext().context().snapshot(), CausalContext.of(stable), ends.snapshot());
        return text == present.text() ? present : new RichStore(text, present.marks());
    }

    @Override
    public String toString() {
        return text();
    }
}
