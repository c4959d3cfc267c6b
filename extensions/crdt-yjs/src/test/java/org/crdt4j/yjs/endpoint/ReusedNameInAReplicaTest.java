// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The documents are objects of two replicas. */
final class ReusedNameInAReplicaTest extends ReusedNameCases {

    private final List<Replica> replicas = new ArrayList<>();

    @Override
    YEditors.Builder process() {
        Replica replica = Replica.builder("node-" + replicas.size())
                .type(ReplicatedYDocument.type())
                .open();
        replicas.add(replica);
        return YEditors.builder(replica);
    }

    @Override
    void settle() {
        for (Replica from : replicas) {
            replicas.forEach(to -> from.deltasSince(to.version()).forEach(to::receive));
        }
    }

    @Override
    void deleteWithoutARecord() {
        replicas.get(0)
                .object("doc/" + NAME, ReplicatedYDocument.type())
                .update(live -> ((OperationObject<?, ?, ?, ?>) live).delete());
        settle();
    }

    @Override
    void deleteWithOwnHandle() {
        ReplicatedYDocument.of(replicas.get(0), "doc/" + NAME).delete();
    }

    @Override
    void inTransaction(Consumer<ReplicatedYDocument> code) {
        replicas.get(0).update(tx -> code.accept(ReplicatedYDocument.of(tx, "doc/" + NAME)));
    }

    @Override
    void closeProcesses() {
        replicas.forEach(Replica::close);
    }

    @Test
    void concurrentDeletions_refuseWhatEitherNodeHad_andTheNextOneJoinsTheirRecords() {
        dublin.document(NAME).apply(template(1));
        madrid.document(NAME).apply(template(2));
        madrid.document(NAME).delete();
        delete();
        assertRefusedInBothOrders(template(1));
        assertRefusedInBothOrders(template(2));

        copyAfterTyping("next");
        delete();

        assertRefusedInBothOrders(template(2));
        assertEquals(1, replicas.get(1).set("yjs-deleted/1/doc/notes").size());
    }

    @Test
    void theNamesWithThePrefixOfDocuments_haveNoRecord() {
        dublin.document(NAME).apply(template(1));
        dublin.document("other").apply(template(2));

        delete();

        assertEquals(List.of("doc/other"), replicas.get(0).names("doc/").toList());
    }

    @Test
    void deletingADocumentThatDoesNotExist_leavesNoRecord() {
        delete();

        assertEquals(Set.of(), replicas.get(0).names());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletionByAnUntypedHandle_refusesTheCopies(boolean isInATransaction) {
        byte[] copy = copyAfterTyping("secret");
        Consumer<ReplicaObjects> erasing = objects ->
                objects.object("doc/" + NAME, ReplicatedYDocument.type()).delete();
        if (isInATransaction) {
            replicas.get(0).update(erasing);
        } else {
            erasing.accept(replicas.get(0));
        }
        settle();

        assertRefusedInBothOrders(copy);
        assertAdmitted(writingBeforeItConnects("new"));
        assertEquals("new", text());
    }
}
