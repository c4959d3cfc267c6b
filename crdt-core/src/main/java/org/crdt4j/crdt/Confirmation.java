// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Set;
import org.crdt4j.internal.PersistentSet;

/**
 * The progress of confirmations.
 *
 * @param <P> the participants
 * @param isConfirmed whether enough have confirmed; once true, it stays so
 * @param isSealed whether the set of participants is final
 * @param confirmed all who have confirmed, including others than participants
 * @param outstanding participants who have not confirmed yet
 */
public record Confirmation<P>(boolean isConfirmed, boolean isSealed, Set<P> confirmed, Set<P> outstanding) {

    /** Makes the sets immutable. */
    public Confirmation {
        confirmed = PersistentSet.immutable(confirmed);
        outstanding = PersistentSet.immutable(outstanding);
    }
}
