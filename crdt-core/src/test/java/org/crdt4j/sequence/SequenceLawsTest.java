// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ListChange;
import org.crdt4j.sequence.SlowText.Op;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.Subject;

/** The laws of {@link Sequence}, which are those of a {@link Text} whose characters are values. */
@Tag("laws")
public final class SequenceLawsTest {

    public static Subject<Sequence<String>, Causal<SequenceStore>, ListChange<String>, Op> subject() {
        SlowText specification = new SlowText();
        return Subject.of(
                        Sequence.<String>type(),
                        (random, list) -> TextLawsTest.draw(random, list.size()),
                        SequenceLawsTest::apply,
                        history -> elements(specification.valueOf(history)))
                .reporting(SequenceLawsTest::reported);
    }

    public static List<String> elements(String text) {
        return text.isEmpty() ? List.of() : Stream.of(text.split("")).toList();
    }

    public static Causal<SequenceStore> apply(Sequence<String> list, Op op) {
        int start = Math.min(op.start(), list.size());
        return switch (op.kind()) {
            case INSERT ->
                op.text().length() == 1 ? list.add(start, op.text()) : list.addAll(start, elements(op.text()));
            case DELETE -> list.removeRange(start, Math.min(op.end(), list.size()));
            case REMOVE_ALL -> list.removeAll();
        };
    }

    public static List<String> reported(Object before, ListChange<String> change) {
        List<String> after = new ArrayList<>();
        ((List<?>) before).forEach(element -> after.add((String) element));
        change.applyTo(after);
        return after;
    }

    @Property
    void laws(@ForAll long seed) {
        Laws.of(subject()).check(seed);
    }
}
