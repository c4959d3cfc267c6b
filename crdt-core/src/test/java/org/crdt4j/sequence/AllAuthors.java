// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.causality.ReplicaId;

/** Reaches the limit of the authors of a text without a million replicas. */
public final class AllAuthors {

    private AllAuthors() {}

    /** Numbers as many authors as a text can have, and returns the action that adds one more. */
    public static Runnable oneMore() {
        Authors authors = new Authors(new Owner());
        for (int id = 1; id <= 1_048_575; id++) {
            authors.add(ReplicaId.of(id));
        }
        return () -> authors.add(ReplicaId.of(-1));
    }
}
