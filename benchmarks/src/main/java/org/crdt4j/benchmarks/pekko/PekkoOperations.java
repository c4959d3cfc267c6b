// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.pekko;

import org.apache.pekko.persistence.typed.crdt.ORSet;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.subject.SetSubject;

/**
 * Pekko's operation-based types for replicated event sourcing: each update is an event that is delivered to every replica once and in
 * causal order. States cannot be joined, so the joins are not measured. Pekko has no operation-based map.
 */
public final class PekkoOperations implements Library {

    @Override
    public SetSubject set(int replica) {
        return new PekkoOperationSet(ORSet.create(PekkoNodes.id(replica)));
    }

    @Override
    public SetSubject filledSet(String[] elements) {
        SetSubject set = set(0);
        for (int replica = 0; replica < FILLERS; replica++) {
            set = setAt(replica, set);
            set.addAll(Library.share(elements, replica));
        }
        return setAt(0, set);
    }

    @Override
    public SetSubject setAt(int replica, SetSubject known) {
        return ((PekkoOperationSet) known).at(replica);
    }
}
