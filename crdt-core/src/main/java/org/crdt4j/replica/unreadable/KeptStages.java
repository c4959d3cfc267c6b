// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.unreadable;

import java.util.List;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.store.ObjectNames;

/**
 * Reads a stage register whose stages the application has not declared yet. Its messages have the names of stages, but not their order, so
 * different names cannot be joined. Even the last advance of one writer may name an earlier stage, or one on another path.
 */
final class KeptStages {

    private KeptStages() {}

    static boolean isRegister(String typeName) {
        return typeName.equals("stage-register") || typeName.startsWith("stage-register(");
    }

    /** Returns the stage if the messages name only one. It throws otherwise, since their stages may be past ones. */
    static String stageOf(String object, KeptMessages messages, Codec codec) {
        List<String> stages = messages.contents().stream()
                .map(content -> codec.decode(WireFormat.value(), content).toString())
                .distinct()
                .sorted()
                .toList();
        if (stages.size() != 1) {
            throw new IncompatibleTypeException(
                    ObjectNames.quoted(object) + " has advanced to the stages " + stages
                            + ", whose order is not declared here: call stageRegister first, or pass StageRegister.of to ReplicaBuilder.type");
        }
        return stages.get(0);
    }
}
