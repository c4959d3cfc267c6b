// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.replica.ReplicaBuilder;

/** A bean that sets what the properties do not have, such as types of your own or the executor of listeners. */
@FunctionalInterface
public interface ReplicaCustomizer {

    /**
     * Changes the settings of the replica.
     *
     * @param builder the replica before it is opened, with its codec; the storage of the properties is set afterwards
     */
    void customize(ReplicaBuilder builder);
}
