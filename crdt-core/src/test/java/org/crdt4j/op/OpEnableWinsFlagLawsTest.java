// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.flag.EnableWinsFlagLawsTest;
import org.crdt4j.flag.EnableWinsFlagLawsTest.Op;
import org.crdt4j.testkit.OperationLaws;

/** A flag in which enabling wins is the same with operations, deltas and whole states. */
@Tag("laws")
public final class OpEnableWinsFlagLawsTest {

    static FlagOperation prepare(OpEnableWinsFlag flag, Op op) {
        return op == Op.ENABLE ? flag.enable() : flag.disable();
    }

    @Property
    void laws(@ForAll long seed) {
        OperationLaws.of(EnableWinsFlagLawsTest.subject(), OpEnableWinsFlag.type(), OpEnableWinsFlagLawsTest::prepare)
                .check(seed);
    }
}
