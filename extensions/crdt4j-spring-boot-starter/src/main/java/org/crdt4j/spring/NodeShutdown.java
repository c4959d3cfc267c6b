// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;

/**
 * Ends a node right before its replica closes. By then Spring has destroyed every bean that was given the replica, so what such a bean
 * changes at the end still reaches the peers. If the node were destroyed as a bean of its own, that could be before those beans.
 */
final class NodeShutdown implements DestructionAwareBeanPostProcessor {

    private record End(GossipNode node, boolean forGood) {}

    private final Map<Replica, End> ends = new ConcurrentHashMap<>();

    void endWithReplica(GossipNode node, boolean forGood) {
        ends.put(node.replica(), new End(node, forGood));
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof Replica;
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String beanName) {
        End end = bean instanceof Replica replica ? ends.remove(replica) : null;
        if (end == null) {
            return;
        }
        if (end.forGood) {
            end.node.leave();
        } else {
            end.node.close();
        }
    }
}
