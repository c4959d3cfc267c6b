// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A count reads as it was written, also if a constructor corrects the stored one. */
final class CorrectedCountsTest extends TwoWriters {

    record Stock(String name, @MergeAs(Kind.COUNTER) int count) {
        Stock {
            count = Math.min(10, Math.max(0, count));
        }
    }

    record Stocks(@MergeByKey(MapKind.COUNTERS) Map<String, Integer> counts) {
        Stocks {
            counts = new HashMap<>(counts);
            counts.replaceAll((name, count) -> Math.max(0, count));
        }
    }

    private void bothChange(Record before, Record after) {
        bothHave(before);
        ann.write(after);
        bob.write(after);
        exchange();
    }

    @Test
    void countBelowTheLimit_isCancelledOnce() {
        bothChange(new Stock("tea", 1), new Stock("tea", 0));
        ann.write(new Stock("tea", 5));
        bob.write(new Stock("tea", 2));

        assertAgreeOn(new Stock("tea", 7));
    }

    @Test
    void countAboveTheLimit_readsAsWritten() {
        bothChange(new Stock("tea", 8), new Stock("tea", 10));
        ann.write(new Stock("tea", 9));

        assertAgreeOn(new Stock("tea", 9));
    }

    @Test
    void countsOfAMap_readAsWritten_andCanBeRemoved() {
        bothChange(new Stocks(Map.of("tea", 1, "milk", 1)), new Stocks(Map.of("tea", 0, "milk", 0)));
        ann.write(new Stocks(Map.of("tea", 5)));

        assertAgreeOn(new Stocks(Map.of("tea", 5)));
    }

    @Test
    void olderCopy_keepsTheChangeThatHasArrivedSince() {
        bothHave(new Stock("tea", 3));
        bob.write(new Stock("tea", 2));
        exchange();
        ann.write(new Stock("tea", 3), new Stock("tea", 5));

        assertAgreeOn(new Stock("tea", 4));
    }
}
