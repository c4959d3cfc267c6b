// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Says whether the nodes of a replica have started and have the data. It creates no bean, since a node may depend on the bean that asks. It
 * remembers the nodes, since Spring forgets them before they stop. Thread-safe.
 */
final class NodesHaveData implements BooleanSupplier {

    private final Replica replica;
    private final ConfigurableListableBeanFactory beans;
    private final List<String> names;
    private final Map<String, Object> started = new ConcurrentHashMap<>();

    NodesHaveData(Replica replica, ConfigurableListableBeanFactory beans) {
        this.replica = replica;
        this.beans = beans;
        names = List.of(beans.getBeanNamesForType(GossipNode.class, false, false));
    }

    @Override
    public boolean getAsBoolean() {
        return names.stream().allMatch(this::hasData);
    }

    private boolean hasData(String name) {
        Object bean =
                beans.containsSingleton(name) ? started.computeIfAbsent(name, beans::getSingleton) : started.get(name);
        return bean instanceof GossipNode node ? node.hasData() || node.replica() != replica : bean != null;
    }
}
