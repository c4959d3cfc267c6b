// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;

/** Receives dots as replica and counter, so that stores need not create an object for each dot. */
@FunctionalInterface
public interface DotConsumer {

    /**
     * Receives one dot.
     *
     * @param origin the replica that created the event
     * @param counter the number of the event
     */
    void accept(ReplicaId origin, long counter);

    /**
     * Receives the dots of consecutive events. Stores with runs of dots, such as texts, call this method; override it to handle a run in
     * one step.
     *
     * @param origin the replica that created the events
     * @param low the first event
     * @param high the last event
     */
    default void acceptRun(ReplicaId origin, long low, long high) {
        for (long counter = low; counter <= high; counter++) {
            accept(origin, counter);
        }
    }

    /** Receives every dot as a run, also a single one. */
    @InternalApi
    @FunctionalInterface
    interface OfRuns extends DotConsumer {

        @Override
        void acceptRun(ReplicaId origin, long low, long high);

        @Override
        default void accept(ReplicaId origin, long counter) {
            acceptRun(origin, counter, counter);
        }
    }
}
