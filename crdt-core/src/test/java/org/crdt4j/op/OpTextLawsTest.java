// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.sequence.SequenceOperation;
import org.crdt4j.sequence.SlowText.Op;
import org.crdt4j.sequence.TextLawsTest;
import org.crdt4j.testkit.OperationLaws;

/** A text is the same with operations, deltas and whole states. */
@Tag("laws")
public final class OpTextLawsTest {

    static SequenceOperation prepare(OpText text, Op op) {
        int start = Math.min(op.start(), text.length());
        return switch (op.kind()) {
            case INSERT -> text.insert(start, op.text());
            case DELETE -> text.delete(start, Math.min(op.end(), text.length()));
            case REMOVE_ALL -> text.clear();
        };
    }

    @Property
    void laws(@ForAll long seed) {
        OperationLaws.of(TextLawsTest.subject(), OpText.type(), OpTextLawsTest::prepare)
                .check(seed);
    }
}
