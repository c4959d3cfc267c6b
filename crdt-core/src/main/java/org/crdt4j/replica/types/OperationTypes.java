// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import org.crdt4j.crdt.OpType;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpDisableWinsFlag;
import org.crdt4j.op.OpEnableWinsFlag;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpMaxRegister;
import org.crdt4j.op.OpMinRegister;
import org.crdt4j.op.OpMultiValueRegister;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.tree.MovableTree;

/** The table of the built-in operation-based types. A replica holds each in an {@code OperationObject}, so they share one row of {@link TypeRows}. */
final class OperationTypes {

    private enum Name {
        OP_GROW_ONLY_COUNTER,
        OP_PN_COUNTER,
        OP_ENABLE_WINS_FLAG,
        OP_DISABLE_WINS_FLAG,
        OP_GROW_ONLY_SET,
        OP_TWO_PHASE_SET,
        OP_ADD_WINS_SET,
        OP_REMOVE_WINS_SET,
        OP_LAST_WRITER_WINS_REGISTER,
        OP_MULTI_VALUE_REGISTER,
        OP_MAX_REGISTER,
        OP_MIN_REGISTER,
        OP_LAST_WRITER_WINS_MAP,
        OP_COUNTER_MAP,
        OP_TEXT,
        OP_SEQUENCE,
        OP_CAUSAL_LOG,
        MOVABLE_TREE
    }

    static final LazyTable<?, OpType<?, ?, ?>> TABLE = new LazyTable<>(Name.values(), OperationTypes::type);

    private OperationTypes() {}

    private static OpType<?, ?, ?> type(Name name) {
        return switch (name) {
            case OP_GROW_ONLY_COUNTER -> OpGrowOnlyCounter.type();
            case OP_PN_COUNTER -> OpPnCounter.type();
            case OP_ENABLE_WINS_FLAG -> OpEnableWinsFlag.type();
            case OP_DISABLE_WINS_FLAG -> OpDisableWinsFlag.type();
            case OP_GROW_ONLY_SET -> OpGrowOnlySet.type();
            case OP_TWO_PHASE_SET -> OpTwoPhaseSet.type();
            case OP_ADD_WINS_SET -> OpAddWinsSet.type();
            case OP_REMOVE_WINS_SET -> OpRemoveWinsSet.type();
            case OP_LAST_WRITER_WINS_REGISTER -> OpLastWriterWinsRegister.type();
            case OP_MULTI_VALUE_REGISTER -> OpMultiValueRegister.type();
            case OP_MAX_REGISTER -> OpMaxRegister.<String>type();
            case OP_MIN_REGISTER -> OpMinRegister.<String>type();
            case OP_LAST_WRITER_WINS_MAP -> OpLastWriterWinsMap.type();
            case OP_COUNTER_MAP -> OpCounterMap.type();
            case OP_TEXT -> OpText.type();
            case OP_SEQUENCE -> OpSequence.type();
            case OP_CAUSAL_LOG -> OpCausalLog.type();
            case MOVABLE_TREE -> MovableTree.type();
        };
    }
}
