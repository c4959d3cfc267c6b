// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/**
 * The progress of a replica that is receiving many objects from a peer, see {@link Replica#catchUp}.
 *
 * @param received the number of objects received so far
 * @param expected the approximate total: some may arrive twice, and others may be created or changed in the meantime
 */
public record CatchUp(long received, long expected) {

    /**
     * Returns the progress as a percentage.
     *
     * @return a number from 0 to 100
     */
    public int percent() {
        return (int) (100 * received / expected);
    }

    @Override
    public String toString() {
        return received + " objects received of about " + expected;
    }
}
