// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.crdt4j.crdt.TextChange.Splice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextChangeTest {

    private final StringBuilder editor = new StringBuilder("door");

    @Test
    void splices_mayReachTheEndOfTheTextThatTheEarlierOnesLeave() {
        new TextChange(List.of(new Splice(0, 0, "red "), new Splice(4, 4, "gate"), new Splice(8, 0, "s")))
                .applyTo(editor);
        assertEquals("red gates", editor.toString());
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "4, 1", "2, 3", "9, 2", "2147483646, 2147483646"})
    void spliceBeyondTheEnd_throwsTheDocumentedException_andChangesNothing(int index, int removed) {
        TextChange change = new TextChange(List.of(new Splice(index, removed, "way")));
        assertThrows(StringIndexOutOfBoundsException.class, () -> change.applyTo(editor));
        assertEquals("door", editor.toString());
    }

    @Test
    void splicesBeforeTheOneThatFails_stayApplied() {
        TextChange change = new TextChange(List.of(new Splice(0, 2, ""), new Splice(2, 1, "")));
        assertThrows(StringIndexOutOfBoundsException.class, () -> change.applyTo(editor));
        assertEquals("or", editor.toString());
    }
}
