// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.OptionalInt;
import org.crdt4j.error.CorruptDataException;
import org.junit.jupiter.api.Test;

final class YPositionTest {

    private final YText text = new YDocument(1).text("notes");

    @Test
    void positions_stayWithTheirElements() {
        text.insert(0, "Hello Dublin");
        YPosition before = YPosition.before(text, 6);
        YPosition after = YPosition.after(text, 6);
        text.insert(6, "dear ");
        text.insert(0, "> ");
        assertEquals(OptionalInt.of(13), before.indexIn(text));
        assertEquals(OptionalInt.of(8), after.indexIn(text));
        text.delete(0, text.length());
        assertEquals(OptionalInt.of(0), before.indexIn(text));
        assertEquals(OptionalInt.empty(), before.indexIn(new YDocument(2).text("notes")));
    }

    @Test
    void ends_areTheEndsOfTheText() {
        YPosition start = YPosition.after(text, 0);
        YPosition end = YPosition.before(text, 0);
        text.insert(0, "Hello");
        assertEquals(OptionalInt.of(0), start.indexIn(text));
        assertEquals(OptionalInt.of(5), end.indexIn(text));
        assertEquals("{\"tname\":\"notes\",\"assoc\":0}", end.json());
    }

    @Test
    void whatIsNoPosition_isRefused() {
        for (String json : new String[] {"", "1", "{}", "{\"item\":1}", "{\"item\":{\"client\":1,\"clock\":-1}}"}) {
            assertThrows(CorruptDataException.class, () -> new YPosition(json), json);
        }
    }
}
