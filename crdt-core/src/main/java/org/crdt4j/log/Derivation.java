// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.internal.SortedTree;

/**
 * The rule by which an immutable value follows from the entries of a log, see {@link LogStore#derived}.
 *
 * @param <E> the logged items
 * @param <V> the value
 */
interface Derivation<E, V> {

    /** {@return the value of a log without entries} */
    V empty();

    /**
     * {@return the value after entries were added} It does not depend on the order in which they arrive.
     *
     * @param before the value without the added entries
     * @param added the new entries, in any order
     * @param all all entries, including the new ones
     */
    V plus(V before, List<LogEntry<E>> added, SortedTree<Dot, LogEntry<E>> all);
}
