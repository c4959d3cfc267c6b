// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

/**
 * The location of an element in an {@link Order}, or of the gap before it.
 *
 * @param leaf the position of the leaf
 * @param run the run in the leaf
 * @param offset the offset in the run
 */
record Place(int leaf, int run, int offset) {

    boolean isBefore(Place other) {
        if (leaf != other.leaf) {
            return leaf < other.leaf;
        }
        return run == other.run ? offset < other.offset : run < other.run;
    }
}
