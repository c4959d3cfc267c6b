// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.sequence.SequenceLawsTest;
import org.crdt4j.sequence.SequenceOperation;
import org.crdt4j.sequence.SlowText.Op;
import org.crdt4j.testkit.OperationLaws;
import org.junit.jupiter.api.Test;

/** A list is the same with operations, deltas and whole states. */
@Tag("laws")
@org.junit.jupiter.api.Tag("laws")
public final class OpSequenceLawsTest {

    private static SequenceOperation prepare(OpSequence<String> list, Op op) {
        int start = Math.min(op.start(), list.size());
        return switch (op.kind()) {
            case INSERT -> list.addAll(start, SequenceLawsTest.elements(op.text()));
            case DELETE -> list.removeRange(start, Math.min(op.end(), list.size()));
            case REMOVE_ALL -> list.clear();
        };
    }

    /* inserts next to elements written by another incarnation of the same replica */
    @Test
    void lawsWhereTwoLivesWrite() {
        OperationLaws.of(SequenceLawsTest.subject(), OpSequence.<String>type(), OpSequenceLawsTest::prepare)
                .check(-19_997L);
    }

    @Property
    void laws(@ForAll long seed) {
        OperationLaws.of(SequenceLawsTest.subject(), OpSequence.<String>type(), OpSequenceLawsTest::prepare)
                .check(seed);
    }
}
