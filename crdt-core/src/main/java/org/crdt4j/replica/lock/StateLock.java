// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.lock;

import java.util.function.Supplier;

/** The lock of a replica, for steps that make no event and queue no call. It is reentrant, and works after the replica is closed. */
public interface StateLock {

    /** Runs a step under the lock, and returns its result. */
    <R> R call(Supplier<R> step);

    /** Runs a step under the lock. */
    void run(Runnable step);

    /** Asserts that the calling thread holds the lock, or is still opening the replica. Does nothing unless assertions are enabled. */
    void assertHeld();
}
