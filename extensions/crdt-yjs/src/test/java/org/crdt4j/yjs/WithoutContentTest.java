// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The substitute type with which a deletion finds the state vector of a document that it does not load. */
final class WithoutContentTest {

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void substitute_hasTheStateVectorAndTheGenerationOfTheDocument_andNoContent(long seed) {
        Random random = new Random(seed);
        try (Replica whole = Replica.builder("whole").open();
                Replica empty = Replica.builder("empty")
                        .type(ReplicatedYDocument.typeWithoutContent())
                        .open()) {
            ReplicatedYDocument document = ReplicatedYDocument.of(whole, "notes");
            ReplicatedYDocument substitute = ReplicatedYDocument.withoutContent(empty, "notes");
            for (int tab = 0; tab < 12; tab++) {
                if (tab == 5) {
                    document.delete();
                }
                document.apply(editsOfATab(document, random));
                if (random.nextBoolean()) {
                    whole.messagesSince(empty.version()).forEachRemaining(empty::receive);
                    assertArrayEquals(document.read(YDocument::stateVector), substitute.read(YDocument::stateVector));
                    assertEquals(document.generation(), substitute.generation());
                    assertEquals(List.of(), List.copyOf(substitute.read(YDocument::names)));
                }
            }
        }
    }

    private static byte[] editsOfATab(ReplicatedYDocument document, Random random) {
        YDocument tab = new YDocument();
        tab.apply(document.read(YDocument::encode));
        byte[] before = tab.stateVector();
        tab.text("text").insert(0, "typed");
        tab.map("map").put("key", 1);
        tab.array("array");
        tab.xml("xml");
        for (int edit = 0; edit < 20; edit++) {
            RandomEdits.make(tab, random);
        }
        return tab.updateSince(before);
    }
}
