// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.regex.Pattern;

/** The {@link Corrections correction} for the mark of a record, which takes event numbers. */
final class MarkedRecords {
    private static final Pattern EVENT_NUMBER = Pattern.compile("(?<=[{ ]\\d{1,20}(\\.\\d{1,10})?=)\\d+(?=[,}])");

    /* A call that returns the store of a document shows the mark, and all dots. */
    private static final Pattern STORE = Pattern.compile("\\{\\S+ \\([A-Z_]+\\)=KeyStore\\[[^;]*");

    private MarkedRecords() {}

    static boolean haveOtherNumbers(Difference it) {
        return it.subject().matches(".* ([dD]ocument|record)")
                && List.of(AnyCalls.VERSIONS, AnyCalls.CALLBACKS, AnyCalls.RESULT)
                        .contains(it.aspect())
                && !it.is().equals(it.was())
                && withoutNumbers(it.is()).equals(withoutNumbers(it.was()));
    }

    private static String withoutNumbers(String outcome) {
        return EVENT_NUMBER
                .matcher(STORE.matcher(outcome).replaceAll("a store"))
                .replaceAll("");
    }
}
