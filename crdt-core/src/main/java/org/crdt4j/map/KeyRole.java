// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;
import org.jspecify.annotations.Nullable;

/**
 * Why a key has some of its dots. The length of a run of dots with every second number of one replica tells its role. Such a run does not
 * arise by chance: an update replaces its author's dots, and the copies that follow an expiry have consecutive numbers. Releases up to 0.5.0
 * store and join these dots like any others.
 */
@InternalApi
public enum KeyRole {
    /** An ordinary update. In a document, the field was written with a whole record, by path outside a record, or by a release up to 0.5.0. */
    WRITTEN(1),
    /** An edit has added the field to a record that existed. */
    ADDED_LATER(2),
    /** An edit has left the field unchanged, and the constructor of its record needs it. */
    NEEDED(3),
    /** An edit has added another field or changed a nested part, which would not show a concurrent deletion. The key is the mark of the record, or a register in data of 1.4.0. */
    WITNESS(4);

    private static final List<KeyRole> BY_LENGTH = List.of(values());

    private final int length;

    KeyRole(int length) {
        this.length = length;
    }

    /** Returns whether a key has dots with this role. */
    public boolean isIn(@Nullable KeyedStore<?> key) {
        if (key == null || key.alive().size() < length) {
            return false;
        }
        if (key.alive().size() == 1) {
            return true;
        }
        return firstIn(key) != Long.MAX_VALUE;
    }

    /** Returns the lowest event number of a key's dots with this role; {@link Long#MAX_VALUE} if it has none. */
    public long firstIn(@Nullable KeyedStore<?> key) {
        long[] first = {Long.MAX_VALUE};
        DotSet dots = key == null ? DotSet.empty() : key.alive();
        dots.forEachDot((replica, counter) -> {
            if (counter < first[0] && of(replica, counter, dots) == this) {
                first[0] = counter;
            }
        });
        return first[0];
    }

    /** Returns whether an edit of another field has marked a key. */
    public static boolean isMarked(@Nullable KeyedStore<?> key) {
        return NEEDED.isIn(key) || WITNESS.isIn(key);
    }

    /** Returns a new run, and adds all numbers that it takes to a context. Two unused ones separate it from an earlier dot. */
    DotSet newRun(ReplicaContext writer, MutableCausalContext context) {
        Dot[] run = new Dot[length];
        for (int index = 0; index <= 2 * length; index++) {
            Dot dot = writer.nextDot();
            context.add(dot.replica(), dot.counter());
            if (index > 0 && index % 2 == 0) {
                run[index / 2 - 1] = dot;
            }
        }
        return DotSet.of(run);
    }

    /** Returns some dots with a new run in the place of those that have this role. */
    DotSet replacedIn(DotSet dots, DotSet run) {
        List<Dot> kept = new ArrayList<>(run.dots());
        dots.forEachDot((replica, counter) -> {
            if (of(replica, counter, dots) != this) {
                kept.add(new Dot(replica, counter));
            }
        });
        return DotSet.of(kept.toArray(new Dot[0]));
    }

    private static KeyRole of(ReplicaId replica, long counter, DotSet dots) {
        long first = counter;
        while (dots.contains(replica, first - 2)) {
            first -= 2;
        }
        int run = 1;
        while (dots.contains(replica, first + 2L * run)) {
            run++;
        }
        if (dots.contains(replica, first + 1)) {
            return WRITTEN;
        }
        return run <= BY_LENGTH.size() ? BY_LENGTH.get(run - 1) : WRITTEN;
    }
}
