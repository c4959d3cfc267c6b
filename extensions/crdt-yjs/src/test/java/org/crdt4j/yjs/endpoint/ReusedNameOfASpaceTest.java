// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The document is deleted with its space. */
final class ReusedNameOfASpaceTest extends ReusedNameInSpacesTest {

    @Override
    void delete() {
        first().space(SPACE).delete();
        settle();
    }

    /* This process has no editors. */
    @Override
    void deleteWithoutARecord() {
        processes.start().space(SPACE).delete();
        settle();
    }

    @Test
    void deletionsOfTheDocumentAndOfItsSpace_shareOneRecord() {
        byte[] first = copyAfterTyping("first");
        super.delete();
        byte[] second = copyAfterTyping("second");
        delete();
        byte[] third = copyAfterTyping("third");
        super.delete();

        assertRefusedInBothOrders(first);
        assertRefusedInBothOrders(second);
        assertRefusedInBothOrders(third);
        assertAdmitted(writingBeforeItConnects("fourth"));
    }

    @Test
    void spaceThatIsRestoredFromItsExport_admitsItsCopies(@TempDir Path folder) {
        byte[] copy = copyAfterTyping("kept");
        first().space(SPACE).exportTo(folder.resolve("export"));
        delete();
        first().space(SPACE).importFrom(folder.resolve("export"));
        settle();

        assertAdmitted(early(madrid, copy));
        assertAdmitted(late(madrid, copy));
        assertEquals("kept", text());
    }
}
