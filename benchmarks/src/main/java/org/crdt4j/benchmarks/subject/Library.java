// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.subject;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The types of a library, one replica each. Replicas are numbered from 0. A missing type throws {@link UnsupportedOperationException}; the
 * contender is not measured for it.
 */
public interface Library {

    /** The number of replicas that fill a set or map together. */
    int FILLERS = 3;

    /** Creates an empty counter at one of {@code replicas} replicas. */
    default CounterSubject counter(int replica, int replicas) {
        throw new UnsupportedOperationException("no counter");
    }

    /** Creates an empty set. */
    default SetSubject set(int replica) {
        throw new UnsupportedOperationException("no set");
    }

    /** Creates an empty map. */
    default MapSubject map(int replica) {
        throw new UnsupportedOperationException("no map");
    }

    /** Returns replica 0 of a set in which replica i mod 3 has added element i. */
    default SetSubject filledSet(String[] elements) {
        SetSubject all = set(0);
        all.addAll(share(elements, 0));
        for (int replica = 1; replica < FILLERS; replica++) {
            SetSubject other = set(replica);
            other.addAll(share(elements, replica));
            all.join(other.state());
        }
        return all;
    }

    /** Returns another replica of a set, with the same content. */
    default SetSubject setAt(int replica, SetSubject known) {
        SetSubject set = set(replica);
        set.join(known.state());
        return set;
    }

    /** Returns replica 0 of a map in which replica i mod 3 has written key i. */
    default MapSubject filledMap(String[] keys, String value) {
        MapSubject all = map(0);
        all.putAll(share(keys, 0), value);
        for (int replica = 1; replica < FILLERS; replica++) {
            MapSubject other = map(replica);
            other.putAll(share(keys, replica), value);
            all.join(other.state());
            other.release();
        }
        return all;
    }

    /** Returns another replica of a map, with the same content. */
    default MapSubject mapAt(int replica, MapSubject known) {
        MapSubject map = map(replica);
        map.join(known.state());
        return map;
    }

    /** Returns the share of one of the replicas that fill a set or map together. */
    static List<String> share(String[] all, int replica) {
        List<String> share = new ArrayList<>();
        for (int i = replica; i < all.length; i += FILLERS) {
            share.add(all[i]);
        }
        return share;
    }

    /** Returns the state of a set after it was encoded and decoded; empty if the library has no format of its own. */
    default Optional<Object> reloadedSet(Object state) {
        return Optional.empty();
    }
}
