// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.BitSet;

/**
 * The events visible at a replica, by index.
 *
 * @param visible events whose effect has arrived, possibly through the delta of a later event
 * @param whole those of them whose own delta has arrived, or a state that contains it
 */
record VisibleEvents(BitSet visible, BitSet whole) {

    static VisibleEvents nothing() {
        return new VisibleEvents(new BitSet(), new BitSet());
    }

    VisibleEvents copy() {
        return new VisibleEvents((BitSet) visible.clone(), (BitSet) whole.clone());
    }

    void add(int event) {
        visible.set(event);
        whole.set(event);
    }

    void addAll(VisibleEvents other) {
        visible.or(other.visible);
        whole.or(other.whole);
    }
}
