// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

/** The run-length encodings of columns in version 2. */
enum Column {
    /** a byte, followed by the number of repetitions */
    OCTETS,
    /** a number, whose sign indicates that a count follows */
    VALUES,
    /** the difference from the previous number, and whether a count follows */
    DIFFERENCES
}
