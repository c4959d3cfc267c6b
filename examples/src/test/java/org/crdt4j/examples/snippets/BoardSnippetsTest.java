// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.crdt4j.document.MergeById;
import org.crdt4j.testkit.RecordLaws;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A board with one list keeps a move to another column beside any other edit. */
@Tag("slow")
class BoardSnippetsTest {

    record Card(UUID id, String title, String column) {}

    record Board(@MergeById("id") List<Card> cards) {}

    private static void checkBoard() {
        // snippet: test-record-laws
        RecordLaws.of(Board.class)
                .values(Card.class, "column", random -> random.nextBoolean() ? "open" : "done")
                .check();
        // end
    }

    @Test
    void board_keepsTheLaws_inAFewCases() {
        var laws = RecordLaws.of(Board.class)
                .values(Card.class, "column", random -> random.nextBoolean() ? "open" : "done");
        assertDoesNotThrow(() -> IntStream.range(0, 40).forEach(laws::check));
    }

    @Test
    @Tag("long")
    void board_keepsTheLaws() {
        assertDoesNotThrow(BoardSnippetsTest::checkBoard);
    }
}
