// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.replica.inspect.HeapSize;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The bounds by which the server refuses updates are above the heap that is measured. */
final class DenseUpdatesTest {

    @ParameterizedTest
    @EnumSource
    void bounds_hold(DenseUpdates kind) {
        byte[] update = kind.of(1, 2_000);
        YDocument document = new YDocument();
        long empty = HeapSize.ofValue(document);
        UpdateSize anywhere = UpdateSize.of(update);
        UpdateSize here = UpdateSize.of(update, document);
        document.apply(update);

        long measured = HeapSize.ofValue(document) - empty;
        assertTrue(measured <= here.growth() && here.growth() <= anywhere.growth(), measured + " bytes, " + here);
        long bound = UpdateSize.ofDocument(document, document.encode());
        assertTrue(measured <= bound, measured + " bytes, " + bound);
        if (!document.isWaiting()) {
            assertEquals(0, UpdateSize.of(update, document).growth());
        }
    }
}
