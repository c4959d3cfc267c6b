// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.documents;

import java.io.IOException;
import java.time.Duration;

/** One job of one library. */
@FunctionalInterface
interface Work {

    /** Does the job at least once, and repeats it until it has taken some processor time. Returns the nanoseconds for doing it once. */
    long repeatFor(Duration time) throws IOException;
}
