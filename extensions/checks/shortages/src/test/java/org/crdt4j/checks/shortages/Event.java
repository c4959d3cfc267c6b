// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

/** What can happen to a write. */
enum Event {
    BEGUN,
    /** The call has thrown, so the write may or may not exist. */
    THROWN,
    /** The call has returned a future. */
    RETURNED,
    /** That future has completed. */
    ACKNOWLEDGED,
    /** That future has failed. */
    FAILED;

    /** Takes the events of numbered writes. In a child, it must not need heap. */
    interface Sink {
        void record(Event event, int write);
    }
}
