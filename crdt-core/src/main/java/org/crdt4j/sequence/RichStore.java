// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.DeviceRetiming;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotContents;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.EventRenaming;
import org.crdt4j.causality.Forgotten;
import org.crdt4j.causality.Inventory;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.Revival;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.LastWriterWins;
import org.crdt4j.crdt.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * The dot store of a {@link RichText}: a text and its marks, which are joined independently.
 *
 * @param text the characters
 * @param marks the marks, each keyed by the event that created it
 */
@InternalApi
public record RichStore(SequenceStore text, DotMap<String, DotFun<Stamped<Mark>>> marks)
        implements DotStore<RichStore>, Reissuable<RichStore> {

    static final RichStore EMPTY = new RichStore(SequenceStore.empty(Content.TEXT), DotMap.empty());

    /** Returns the store of a delta that changes only the text. */
    static RichStore ofText(SequenceStore text) {
        return new RichStore(text, DotMap.nothingTouched());
    }

    /** Returns the store of a delta that changes only marks. */
    static RichStore ofMarks(DotMap<String, DotFun<Stamped<Mark>>> marks) {
        return new RichStore(EMPTY.text.addition(), marks);
    }

    private RichStore with(SequenceStore newText, DotMap<String, DotFun<Stamped<Mark>>> newMarks) {
        return newText == text && newMarks == marks ? this : new RichStore(newText, newMarks);
    }

    @Override
    public boolean isEmpty() {
        return text.isEmpty() && marks.isEmpty();
    }

    @Override
    public RichStore bottom() {
        return EMPTY;
    }

    @Override
    public RichStore self() {
        return this;
    }

    @Override
    public void forEachDot(DotConsumer action) {
        text.forEachDot(action);
        marks.forEachDot(action);
    }

    @InternalApi
    @Override
    public void describeTo(DotContents contents) {
        text.describeTo(contents);
        marks.describeTo(contents);
    }

    @Override
    public RichStore join(RichStore other, JoinScope scope) {
        DotMap<String, DotFun<Stamped<Mark>>> joinedMarks = joinMarks(other.marks, scope);
        if (!scope.offersMending()) {
            return with(text.join(other.text, scope), joinedMarks);
        }
        RichStore joined = with(text.join(other.text, scope, () -> endsOf(joinedMarks)), joinedMarks);
        if (!joinedMarks.isEmpty()) {
            joined.noteChangeFrom(this, other.text, scope);
        }
        return joined;
    }

    private void noteChangeFrom(RichStore before, SequenceStore theirs, JoinScope scope) {
        MarkCollector collector = collector();
        boolean[] isDue = {collector.hasOpenRequests()};
        DotCover seen = scope.mine().or(scope.theirs());
        BiConsumer<String, @Nullable DotFun<Stamped<Mark>>> check = (key, writes) -> MarkWrite.under(key, writes)
                .forEach(write -> isDue[0] |= MarkRequests.needsAttention(write, text, seen));
        if (!theirs.isPartial()) {
            collector.invalidate();
            marks.forEach(check); // an end that was still to come may turn out to be dropped
        }
        if (before.marks != marks) {
            collector.note(before.marks, marks);
            before.marks.forEachDifference(marks, (key, old, now) -> {
                if (now == null) {
                    text.tombstones().invalidate(); // the ends of the mark may be dropped
                }
                check.accept(key, now);
            });
        }
        if (isDue[0]) {
            collector.requestMending();
            collector.invalidate();
            scope.requestMending();
            if (scope.isOfWholeState() && !text.hasStrays() && !text.isEmpty() && !text.isPartial()) {
                text.note(Strays.ofMarks(theirs), scope);
            }
        }
    }

    MarkCollector collector() {
        return text.tombstones().marks();
    }

    /** Returns the characters at which marks begin and end, including the collected marks that an undo may restore. */
    CausalContext endsOf(DotMap<String, DotFun<Stamped<Mark>>> all) {
        List<MarkWrite> writes = new ArrayList<>(collector().collected().values());
        all.forEach((key, each) -> writes.addAll(MarkWrite.under(key, each)));
        Set<Dot> names = new TreeSet<>();
        for (MarkWrite write : writes) {
            names.add(write.mark().first());
            names.add(
                    Objects.requireNonNullElse(write.mark().end(), write.mark().first()));
        }
        MutableCausalContext ends = new MutableCausalContext();
        names.forEach(name -> ends.add(name.replica(), name.counter()));
        return ends.snapshot();
    }

    /* Only the marks of a delta are edited in place, so a MarkIndex recognises the version that it was made for by its identity. */
    private DotMap<String, DotFun<Stamped<Mark>>> joinMarks(
            DotMap<String, DotFun<Stamped<Mark>>> other, JoinScope scope) {
        if (other.isPartial() && other.size() == 0) {
            return marks;
        }
        if (marks.isPartial() && other.isPartial()) {
            return marks.join(other, scope);
        }
        JoinScope copying = scope.withoutOwner();
        DotMap<String, DotFun<Stamped<Mark>>> joined = marks.join(other, copying);
        if (copying.changed()) {
            scope.markChanged();
        }
        return joined;
    }

    @Override
    public RichStore since(DotCover seen) {
        return with(text.since(seen), marks.since(seen));
    }

    @Override
    public RichStore within(DotCover window) {
        return with(text.within(window), marks.within(window));
    }

    @Override
    public RichStore addition() {
        return with(text.addition(), marks.addition());
    }

    @Override
    public RichStore removed() {
        return with(text.removed(), marks.removed());
    }

    @Override
    public RichStore removal() {
        return with(text.removal(), marks.removal());
    }

    @Override
    public RichStore placeholders() {
        return ofText(text.placeholders());
    }

    @Override
    public RichStore withdrawn() {
        return with(text.withdrawn(), marks.withdrawn());
    }

    /** If the texts differ, their characters get new names, and all marks are rewritten for these. */
    @Override
    public RichStore united(RichStore other, RepairDots events) {
        Map<SequenceUnion.Element, Dot> names = new HashMap<>();
        SequenceStore unitedText = text.united(other.text, events, names::put);
        if (names.isEmpty()) {
            return with(unitedText, marks.united(other.marks, events));
        }
        events.replace(marks);
        events.replace(other.marks);
        Map<String, DotFun<Stamped<Mark>>> moved = new HashMap<>();
        Set<Stamped<Mark>> shown =
                new LinkedHashSet<>(); // if a replica ID was used twice, one name may stand for two marks
        for (RichStore side : List.of(this, other)) {
            side.marks.forEach((key, writes) -> {
                moved.put(key, DotFun.empty());
                for (Stamped<Mark> write : writes.values()) {
                    Mark mark = Objects.requireNonNull(write.value()).renamed(side.text.order(), names);
                    if (mark != null) {
                        shown.add(new Stamped<>(write.time(), mark));
                    }
                }
            });
        }
        for (Stamped<Mark> write : shown) {
            Dot event = events.next();
            moved.put(event.toString(), DotFun.of(event, write));
        }
        return new RichStore(unitedText, DotMap.of(moved, true));
    }

    @InternalApi
    @Override
    public void listIn(Inventory inventory) {
        text.listIn(inventory);
        marks.listIn(inventory);
    }

    @Override
    public RichStore reissued(EditStates<RichStore> at, DeviceEdit edit) {
        SequenceReissue characters = new SequenceReissue(text, at.map(RichStore::text), edit);
        SequenceStore newText = characters.delta();
        MarkReissue ends = new MarkReissue(characters, edit, text.isEmpty());
        return new RichStore(newText, ends.of(marks).reissued(at.map(RichStore::marks), edit));
    }

    @InternalApi
    @Override
    public RichStore renamedBy(EventRenaming renaming, @Nullable RichStore before) {
        renaming.checkUnaffected(this);
        return this;
    }

    @Override
    public RichStore revived(RichStore earlier, Revival revival, RepairDots events) {
        return new RichTextRevival(this, earlier, revival, events).delta();
    }

    @Override
    public RichStore retimed(DeviceRetiming writes) {
        return with(text.retimed(writes), marks.retimed(writes));
    }

    @Override
    public boolean needsForgotten(RichStore present, DotCover seen, Forgotten forgotten) {
        return text.needsForgotten(present.text, seen, forgotten)
                || marks.needsForgotten(present.marks, seen, forgotten);
    }

    static WireFormat<RichStore> format() {
        WireFormat<DotMap<String, DotFun<Stamped<Mark>>>> marks =
                WireFormat.dotMap(LastWriterWins.format(Mark.format()));
        return WireFormat.of(
                new SequenceFormat(Content.TEXT), RichStore::text, marks, RichStore::marks, RichStore::new);
    }
}
