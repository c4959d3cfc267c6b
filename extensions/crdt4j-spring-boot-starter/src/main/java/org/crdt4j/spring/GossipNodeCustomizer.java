// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.net.node.GossipNode;

/**
 * A bean that sets what the properties do not have, such as timers, limits and listeners.
 *
 * <p>The node starts before the beans of the application. So if a configuration class uses the replica, declare this bean in a
 * {@code static} method, which Spring can call before it creates that class.
 */
@FunctionalInterface
public interface GossipNodeCustomizer {

    /**
     * Changes the settings of the node.
     *
     * @param builder the node before it starts, with the settings of the properties
     */
    void customize(GossipNode.Builder builder);
}
