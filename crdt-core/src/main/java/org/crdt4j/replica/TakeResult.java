// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/** How a call of {@link ReplicatedBoundedCounter#take} has ended. */
public enum TakeResult {
    /** The whole amount was subtracted. */
    TAKEN,

    /** Nothing was subtracted, because all replicas together have less than the amount, as far as this one knows. */
    SOLD_OUT,

    /** Nothing was subtracted, because the rights did not arrive in time. Their owner may be cut off, or may have been killed. */
    TIMED_OUT
}
