// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/**
 * A receiver of visible dots that measures the live data. A text or a list has one visible dot for a run of any length, so it reports the
 * number of its elements too.
 */
public interface ElementCounter {

    /** Receives the number of visible characters or elements of one sequence. */
    void addElements(int count);
}
