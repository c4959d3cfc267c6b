// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * Checks that compaction does not change the value, and that joining an older state does not restore what was removed. {@link
 * SpecificationLaws} check that compaction does not affect later events either, since histories compact between steps.
 *
 * @param <T> the live objects
 * @param <D> their deltas
 * @param <C> their change reports
 * @param <O> their operations
 */
public final class CompactionLaws<T extends Crdt<D, C>, D extends Delta<D>, C, O> implements Law<T, D, C, O> {

    private static final String NAME = "CompactionLaws";

    /** Creates the laws for one history. */
    public CompactionLaws() {}

    @Override
    public void compacted(Simulation<T, D, C, O> run, Member<T, D, C> member, Object valueBefore, @Nullable D before) {
        Object value = member.object().value();
        if (!value.equals(valueBefore)) {
            throw new LawViolation(NAME, "compaction does not change the value", valueBefore, value);
        }
        if (before != null) {
            D after = member.object().state();
            if (!after.join(before).equals(after)) {
                throw new LawViolation(
                        NAME, "an older state does not restore what compaction removed", after, after.join(before));
            }
        }
    }
}
