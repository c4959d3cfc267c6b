// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.pekko;

import java.util.List;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;

/** Small objects of one node, as Pekko's replicator keeps them: without a delta or a reference to an earlier state. */
public final class PekkoSmallObjects {

    private static final SelfUniqueAddress NODE = PekkoNodes.node(0);

    private PekkoSmallObjects() {}

    /** Returns a counter that was incremented once. */
    public static Object counter() {
        PNCounter counter = PNCounter.create().increment(NODE, 1L).resetDelta();
        return counter.merge(counter);
    }

    /** Returns a set of some elements. */
    public static Object set(List<String> elements) {
        ORSet<String> set = ORSet.create();
        for (String element : elements) {
            set = set.merge(set.add(NODE, element).resetDelta());
        }
        return set;
    }

    /** Returns a map in which some keys have the same value. */
    public static Object map(List<String> keys, String value) {
        LWWMap<String, String> map = LWWMap.create();
        for (String key : keys) {
            map = map.merge(map.put(NODE, key, value).resetDelta());
        }
        return map;
    }
}
