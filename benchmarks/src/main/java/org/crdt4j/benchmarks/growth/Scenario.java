// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.growth;

/**
 * Some bulk jobs on the same objects.
 *
 * @param size the number of elements in the small trial
 */
public record Scenario(String name, int size, Jobs jobs) {

    /** Sets the objects up, and measures each job. */
    @FunctionalInterface
    public interface Jobs {
        void run(Trial trial) throws Exception;
    }
}
