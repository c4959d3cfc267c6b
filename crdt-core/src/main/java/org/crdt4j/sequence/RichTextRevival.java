// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.Revival;
import org.crdt4j.causality.RevivalSurvivors;
import org.crdt4j.causality.Stamped;
import org.jspecify.annotations.Nullable;

/** Brings back the characters and marks of an expired rich text, and attaches all marks to the copies; see {@link RichStore#revived}. */
final class RichTextRevival {

    private final RichStore present;
    private final RichStore earlier;
    private final Revival revival;
    private final RepairDots events;
    private final SequenceRevival characters;

    /* by the key of a mark */
    private final Map<String, RevivalSurvivors> survivors = new HashMap<>();
    private final Map<String, List<MarkWrite>> copies = new HashMap<>();

    RichTextRevival(RichStore present, RichStore earlier, Revival revival, RepairDots events) {
        this.present = present;
        this.earlier = earlier;
        this.revival = revival;
        this.events = events;
        characters = new SequenceRevival(present.text(), earlier.text(), revival, events);
    }

    RichStore delta() {
        SequenceStore text = characters.elements();
        List<MarkWrite> writes = new ArrayList<>();
        present.marks()
                .forEach((key, each) -> MarkWrite.under(key, each).stream()
                        .filter(write -> write.dot().equals(survivorsOf(key).of(write.dot())))
                        .forEach(writes::add));
        earlier.marks()
                .forEach((key, each) -> MarkWrite.under(key, each).stream()
                        .filter(write -> survivorsOf(key).isLost(write.dot()))
                        .forEach(writes::add));
        writes.sort(null); // so that marks with the same time keep their ranking
        writes.forEach(this::copyIfNeeded);

        Map<String, DotFun<Stamped<Mark>>> marks = new HashMap<>();
        survivors.forEach((key, ofKey) -> {
            List<MarkWrite> made = copies.getOrDefault(key, List.of());
            if (!made.isEmpty() || !ofKey.dropped().isEmpty()) {
                ofKey.removeDropped();
                marks.put(
                        key,
                        DotFun.of(
                                made.stream().map(MarkWrite::dot).toList(),
                                made.stream()
                                        .map(write -> new Stamped<>(write.time(), write.mark()))
                                        .toList()));
            }
        });
        return new RichStore(text, marks.isEmpty() ? DotMap.nothingTouched() : DotMap.of(marks, true));
    }

    private RevivalSurvivors survivorsOf(String key) {
        return survivors.computeIfAbsent(key, first -> {
            List<MarkWrite> writes = MarkWrite.under(key, present.marks().get(key));
            return new RevivalSurvivors(writes.stream().map(MarkWrite::dot).toList(), revival, events);
        });
    }

    private void copyIfNeeded(MarkWrite write) {
        RevivalSurvivors ofKey = survivorsOf(write.key());
        boolean isPresent = write.dot().equals(ofKey.of(write.dot()));
        Mark mark = isPresent ? followingCopies(write.mark()) : atSurvivors(write.mark());
        if (mark != null && (isPresent ? !mark.equals(write.mark()) : ofKey.isLost(write.dot()))) {
            copies.computeIfAbsent(write.key(), first -> new ArrayList<>(1))
                    .add(new MarkWrite(write.key(), ofKey.copy(write.dot()), write.time(), mark));
        }
    }

    /* An end at a character that is still here as a removed one can stay. If the deletion has dropped it, the earlier store helps. */
    private @Nullable Mark followingCopies(Mark mark) {
        Dot first = followingCopies(mark.first());
        Dot end = mark.end() == null ? null : followingCopies(mark.end());
        return first == null || (end == null && mark.end() != null)
                ? atSurvivors(mark)
                : new Mark(mark.name(), mark.value(), first, end, mark.includesEnd());
    }

    private @Nullable Dot followingCopies(Dot end) {
        Dot survivor = characters.survivorOf(end);
        return survivor == null && present.text().order().find(end.replica(), end.counter()) != null ? end : survivor;
    }

    /* returns a mark of the surviving characters that this one covered in the earlier store, or null if there are none */
    private @Nullable Mark atSurvivors(Mark mark) {
        Order order = earlier.text().order();
        int from = mark.startIn(order);
        int to = mark.endIn(order);
        Dot first = from < 0 ? null : characters.firstSurvivor(IntStream.range(from, to));
        if (first == null) {
            return null;
        }
        Dot end = characters.firstSurvivor(
                mark.includesEnd()
                        ? IntStream.range(from, to).map(at -> from + (to - 1 - at))
                        : IntStream.range(to, order.length()));
        return new Mark(mark.name(), mark.value(), first, end, mark.includesEnd());
    }
}
