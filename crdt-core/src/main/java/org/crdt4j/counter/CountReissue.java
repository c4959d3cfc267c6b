// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.CountStore.Entry;
import org.jspecify.annotations.Nullable;

/**
 * {@linkplain Reissuable Issues} the delta of a counter again. A delta has running totals, which include the amounts of the edits that are
 * left out. So it is taken apart into a reset and an amount, and both are applied to the present totals.
 */
final class CountReissue {

    /** An event of a count as its user had it. Its note is the present entry at that moment, which lacks the amounts that are left out. */
    private record Moment(ReplicaId origin, long event) {}

    private CountReissue() {}

    static CountStore of(CountStore own, EditStates<CountStore> at, DeviceEdit edit) {
        noteTotals(at, edit);
        boolean resets = at.before().entries().stream().anyMatch(entry -> isReset(entry, own, edit));
        /* A reset that is held back must not cancel the later increments that go ahead of it. */
        CountStore result = resets ? edit.once(at.before(), () -> marksOfReset(own, at, edit)) : CountStore.empty();
        CountStore marks = result;
        edit.clears(() -> beginnings(marks));
        result = withOvertakenMarks(result, own, at, edit);
        long amount = 0;
        Dot event = null;
        long birth = 0;
        for (Entry entry : own.entries()) {
            Dot last = new Dot(entry.origin(), entry.event());
            if (edit.isNew(last) && !entry.isZero() && edit.keepsUnlessRemoved(counts(entry, at.after()))) {
                amount = Math.addExact(amount, amountOf(entry, at.before().entryOf(entry.origin())));
                event = last;
                birth = edit.isNew(new Dot(entry.origin(), entry.birth())) ? entry.birth() : entry.event();
            }
        }
        if (event != null) {
            Entry earlier = result.entryOf(edit.author());
            earlier = earlier == null ? at.present().entryOf(edit.author()) : earlier;
            Dot name = edit.add(event, 1);
            /* A count that keeps its numbers keeps its beginning too, so that later deltas as they were made still continue it. */
            result = result.with(continued(earlier, name.equals(event) ? birth : name.counter(), name, amount));
        }
        edit.remove(CausalContext.of(result));
        return result;
    }

    private static void noteTotals(EditStates<CountStore> at, DeviceEdit edit) {
        if (edit.purpose() == DeviceEdit.Purpose.SEND) {
            for (Entry entry : at.before().entries()) {
                edit.notes()
                        .putIfAbsent(
                                new Moment(entry.origin(), entry.event()),
                                Optional.ofNullable(at.present().entryOf(entry.origin())));
            }
        }
    }

    /* A reset that has gone ahead of one that is held back may still be refused, so the other one keeps its marks. */
    private static CountStore withOvertakenMarks(
            CountStore marks, CountStore own, EditStates<CountStore> at, DeviceEdit edit) {
        CountStore all = marks;
        for (Entry mark : own.entries()) {
            Entry before = at.before().entryOf(mark.origin());
            Entry present = at.present().entryOf(mark.origin());
            if (mark.isZero() && before != null && present != null && before.equals(before.join(mark))) {
                all = upToReset(mark, present, edit).map(all::with).orElse(all);
            }
        }
        return all;
    }

    /* The last event of a count changes with each amount. */
    private static CausalContext beginnings(CountStore counts) {
        MutableCausalContext dots = new MutableCausalContext();
        counts.entries().forEach(entry -> dots.add(entry.origin(), entry.birth()));
        return dots.snapshot();
    }

    private static boolean isReset(Entry before, CountStore own, DeviceEdit edit) {
        Entry mark = own.entryOf(before.origin());
        if (before.isZero() || mark == null) {
            return !before.isZero() && before.isSeenBy(edit.changed());
        }
        return mark.birth() == before.birth() ? mark.resetEvent() > before.resetEvent() : mark.birth() > before.birth();
    }

    /* A reset cancels what its user no longer saw after it. What still counted then has come from other replicas in the meantime. */
    private static CountStore marksOfReset(CountStore own, EditStates<CountStore> at, DeviceEdit edit) {
        List<Entry> marks = new ArrayList<>();
        for (Entry entry : at.present().entries()) {
            Entry later = at.after().entryOf(entry.origin());
            boolean isAsBefore = entry.equals(at.before().entryOf(entry.origin()));
            if (entry.isZero()
                    || edit.isUnseen(new Dot(entry.origin(), entry.event()))
                    || (isAsBefore && !isReset(entry, own, edit))) {
                continue;
            }
            if (later == null || !isPart(entry, later) || later.resetEvent() >= entry.event()) {
                marks.add(entry.reset());
            } else if (later.resetEvent() > entry.resetEvent()) {
                upToReset(later, entry, edit).ifPresent(marks::add);
            }
        }
        return CountStore.of(marks);
    }

    /* A count begins later than it did for its user if its first amounts are left out. */
    private static boolean isPart(Entry entry, Entry whole) {
        return whole.birth() == entry.birth() || (whole.birth() < entry.birth() && entry.event() <= whole.event());
    }

    /* Returns the mark that cancels as much of a present count as the last reset has cancelled of the user's count. */
    private static Optional<Entry> upToReset(Entry made, Entry present, DeviceEdit edit) {
        Entry asMade = new Entry(made.origin(), made.birth(), made.resetEvent(), made.resetTotal(), 0, 0);
        Object noted = edit.purpose() == DeviceEdit.Purpose.SET_ASIDE
                ? null
                : edit.notes().get(new Moment(made.origin(), made.resetEvent()));
        return (noted instanceof Optional<?> then ? then.map(Entry.class::cast) : Optional.of(asMade))
                .filter(entry -> entry.birth() == present.birth() && entry.event() <= present.event())
                .map(Entry::reset);
    }

    private static boolean counts(Entry entry, CountStore later) {
        Entry now = later.entryOf(entry.origin());
        return now != null && now.birth() == entry.birth() && now.resetEvent() < entry.event();
    }

    private static long amountOf(Entry entry, @Nullable Entry before) {
        boolean goesOn = before != null && before.birth() == entry.birth() && before.event() > entry.resetEvent();
        return Math.subtractExact(entry.total(), before != null && goesOn ? before.total() : entry.resetTotal());
    }

    private static Entry continued(@Nullable Entry earlier, long birth, Dot event, long amount) {
        if (earlier == null) {
            return new Entry(event.replica(), birth, event.counter(), amount, 0, 0);
        }
        return new Entry(
                event.replica(),
                earlier.birth(),
                event.counter(),
                Math.addExact(earlier.total(), amount),
                earlier.resetEvent(),
                earlier.resetTotal());
    }
}
