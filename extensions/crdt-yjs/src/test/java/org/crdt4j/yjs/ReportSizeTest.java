// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.Test;

/** Reports of large changes. */
final class ReportSizeTest {

    private final YDocument document = new YDocument();
    private final List<YChange> changes = new ArrayList<>();

    @Test
    void changeThatIsTooLargeToDescribe_isAppliedAndPassedOn() {
        int length = Math.toIntExact(ReportSize.LIMIT / ReportSize.OBJECT + 1);
        ByteOutput update = new ByteOutput().number(1).number(2).number(7).number(0);
        update.octet(Item.TYPE).number(1).string("list").number(Branch.ARRAY);
        update.octet(Item.TEXT).number(0).number(7).number(0).string("x".repeat(length));
        document.onChange(changes::add);
        document.apply(update.number(0).toBytes());
        assertThrows(LimitExceededException.class, changes.get(0)::types);

        YDocument peer = new YDocument();
        peer.apply(changes.get(0).update());
        assertEquals(1, peer.array("list").size());
        peer.text("notes").insert(0, "Hello");
        document.apply(peer.updateSince(document.stateVector()));
        assertEquals(1, changes.get(1).types().size());
    }

    @Test
    void changeOfManyItems_isDescribedExactly() {
        YDocument peer = new YDocument();
        peer.text("notes").insert(0, "abc".repeat(300));
        document.apply(peer.encode());
        StringBuilder shown = new StringBuilder(document.text("notes").value());
        for (int index = 899; index > 0; index -= 3) {
            peer.text("notes").delete(index, 1);
            peer.text("notes").insert(index - 1, "+");
        }
        document.onChange(changes::add);
        document.apply(peer.encode());
        changes.get(0)
                .text("notes")
                .text()
                .splices()
                .forEach(splice -> shown.replace(splice.index(), splice.index() + splice.removed(), splice.inserted()));
        assertEquals("a+b".repeat(300), shown.toString());
    }
}
