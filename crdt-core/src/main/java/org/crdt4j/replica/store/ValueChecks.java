// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.replica.write.Admission;
import org.jspecify.annotations.Nullable;

/** Checks values before the application's mutators put them into an object. Guarded by the replica's lock. */
public final class ValueChecks {

    /* null if all values were already checked, as the handles of the built-in types do */
    private @Nullable Admission admission;

    /** Runs mutators whose values have to be checked. */
    public void during(Admission wanted, Runnable mutators) {
        Admission before = admission;
        admission = wanted;
        try {
            mutators.run();
        } finally {
            admission = before;
        }
    }

    /** Rejects a value that could not be sent. */
    void check(Object value) {
        Admission present = admission;
        if (present != null) {
            present.checkValue(value);
        }
    }
}
