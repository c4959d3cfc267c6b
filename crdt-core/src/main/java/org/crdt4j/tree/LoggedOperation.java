// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

/** An operation in the log. */
record LoggedOperation<N, V>(Stamp stamp, TreeOperation<N, V> operation) implements Comparable<LoggedOperation<N, V>> {

    @Override
    public int compareTo(LoggedOperation<N, V> other) {
        return stamp.compareTo(other.stamp);
    }
}
