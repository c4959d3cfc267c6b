// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.List;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.jspecify.annotations.Nullable;

/**
 * Why a key has some of its dots. An update replaces the dots that its author had seen, so two consecutive dots of one replica are never
 * on a key by chance. The length of such a run therefore tells its role. Releases up to 0.5.0 store and join these dots like any others.
 */
@InternalApi
public enum KeyRole {
    /** An ordinary update. In a document, the field was written with a whole record, by path, or by a release up to 0.5.0. */
    WRITTEN(1),
    /** An edit has added the field to a record that existed. */
    ADDED_LATER(2),
    /** An edit has relied on the field without changing it. */
    SEEN(3);

    final int length;

    KeyRole(int length) {
        this.length = length;
    }

    /** Returns whether a key has dots with this role. */
    public boolean isIn(@Nullable KeyStore<?> key) {
        if (key == null || key.alive().size() < length) {
            return false;
        }
        return key.alive().size() == 1 || !dotsIn(key.alive()).isEmpty();
    }

    List<Dot> dotsIn(DotSet dots) {
        return dots.dots().stream().filter(dot -> of(dot, dots) == this).toList();
    }

    private static KeyRole of(Dot dot, DotSet dots) {
        long first = dot.counter();
        while (dots.contains(dot.replica(), first - 1)) {
            first--;
        }
        int run = 1;
        while (dots.contains(dot.replica(), first + run)) {
            run++;
        }
        return run == SEEN.length ? SEEN : run == ADDED_LATER.length ? ADDED_LATER : WRITTEN;
    }
}
