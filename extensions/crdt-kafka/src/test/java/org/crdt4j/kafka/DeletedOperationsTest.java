// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.crdt4j.op.OpAddWinsSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generation of an operation-based object is part of its changes and of its state. */
@Tag("slow")
final class DeletedOperationsTest {

    private final String name = SharedBroker.name();

    private KafkaObjects open(String instance) {
        return SharedBroker.builder(name).instance(instance).shards(1).open();
    }

    @Test
    void newInstance_hasDeletionsFromStatesAndFromChanges() throws Exception {
        var type = OpAddWinsSet.<String>type();
        try (KafkaObjects a = open("a")) {
            a.operations("early", type).update(set -> set.add("old"));
            a.operations("late", type).update(set -> set.add("old"));
            a.operations("early", type).delete();
            a.engine().stateWriter.write(0);
            a.operations("late", type).delete();
            a.operations("late", type).update(set -> set.add("new"));
        }
        try (KafkaObjects b = open("b")) {
            assertEquals(Set.of(), b.operations("early", type).value());
            assertEquals(1, b.operations("early", type).generation());
            assertEquals(Set.of("new"), b.operations("late", type).value());
        }
    }
}
