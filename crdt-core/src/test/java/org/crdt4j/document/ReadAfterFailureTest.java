// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** A document keeps the record that it has read. That record must not outlast a change which the application's code has interrupted. */
final class ReadAfterFailureTest {
    private final RuntimeException failure = new UnsupportedOperationException("on purpose");
    private int callsUntilFailure;

    final class Item {
        @Override
        public boolean equals(Object other) {
            if (--callsUntilFailure == 0) {
                throw failure;
            }
            return this == other;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    record Basket(Set<Item> items) {}

    @Test
    void record_showsWhatIsStored_whicheverComparisonHasFailed() {
        boolean hasFailed = true;
        for (int call = 1; hasFailed; call++) {
            Document document = new Document();
            Item first = new Item();
            document.write(new Basket(Set.of(first, new Item())));
            assertEquals(2, document.read(Basket.class).items().size());

            callsUntilFailure = call;
            try {
                document.at("items").add(new Item());
                hasFailed = false;
            } catch (UnsupportedOperationException thrown) {
                assertSame(failure, thrown);
            }
            callsUntilFailure = 0;

            assertEquals(document.fork().read(Basket.class), document.read(Basket.class), "call " + call);
        }
    }
}
