// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.sequence.SlowText.Op;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.Subject;

/** The laws of {@link Text}: it shows what {@link SlowText} shows, whatever comes late, twice or not at all. */
@Tag("laws")
public final class TextLawsTest {

    /** Texts whose leaves are so small that short ones have many. */
    private static CausalType<Text, SequenceStore, TextChange> typeOfSmallLeaves() {
        Content content = Content.characters(3, 4);
        return new CausalType<>("text", SequenceStore.empty(content), Text::new, new SequenceFormat(content));
    }

    public static Subject<Text, Causal<SequenceStore>, TextChange, Op> subject() {
        return subject(Text.type());
    }

    private static Subject<Text, Causal<SequenceStore>, TextChange, Op> subject(
            CausalType<Text, SequenceStore, TextChange> type) {
        return Subject.of(type, TextLawsTest::draw, TextLawsTest::apply, new SlowText())
                .reporting(TextLawsTest::reported);
    }

    /** Mostly inserts, and mostly at few places. */
    static Op draw(RandomGenerator random, Text text) {
        return draw(random, text.length());
    }

    public static Op draw(RandomGenerator random, int length) {
        int kind = random.nextInt(24);
        if (kind == 0) {
            return Op.REMOVE_ALL;
        }
        int start = random.nextBoolean() ? length / 2 : random.nextInt(length + 1);
        if (kind < 8 && start < length) {
            return Op.delete(start, start + 1 + random.nextInt(4));
        }
        StringBuilder typed = new StringBuilder();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            typed.append((char) ('a' + random.nextInt(26)));
        }
        return Op.insert(start, typed.toString());
    }

    public static Causal<SequenceStore> apply(Text text, Op op) {
        return switch (op.kind()) {
            case INSERT -> text.insert(Math.min(op.start(), text.length()), op.text());
            case DELETE -> text.delete(Math.min(op.start(), text.length()), Math.min(op.end(), text.length()));
            case REMOVE_ALL -> text.removeAll();
        };
    }

    public static String reported(Object before, TextChange change) {
        if (change.splices().isEmpty()) {
            throw new IllegalStateException("a report of nothing");
        }
        StringBuilder after = new StringBuilder(before.toString());
        change.applyTo(after);
        return after.toString();
    }

    @Property
    void laws(@ForAll long seed) {
        Laws.of(subject()).check(seed);
    }

    @Property
    void lawsWithSmallLeaves(@ForAll long seed) {
        Laws.of(subject(typeOfSmallLeaves())).check(seed);
    }
}
