// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;

/**
 * Ends a node right before its replica closes. By then Spring has destroyed every bean that was given the replica, so what such a bean
 * changes at the end still reaches the peers. If the node were destroyed as a bean of its own, that could be before those beans.
 */
final class NodeShutdown implements DestructionAwareBeanPostProcessor, DisposableBean {

    private record End(GossipNode node, boolean forGood) {}

    private final Map<Replica, End> ends = new ConcurrentHashMap<>();
    private final Set<LossAtShutdown> ofApplication = ConcurrentHashMap.newKeySet();

    void endWithReplica(GossipNode node, boolean forGood) {
        ends.put(node.replica(), new End(node, forGood));
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof Replica || bean instanceof GossipNode;
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String beanName) {
        if (bean instanceof GossipNode node && !beanName.equals(NodeStartup.NODE)) {
            ofApplication.add(new LossAtShutdown(node));
        }
        End end = bean instanceof Replica replica ? ends.remove(replica) : null;
        if (end == null) {
            return;
        }
        LossAtShutdown loss = new LossAtShutdown(end.node);
        if (end.forGood) {
            end.node.leave();
        } else {
            end.node.close();
        }
        loss.report();
    }

    /** The application ends its own nodes, and Spring destroys a post-processor after them. */
    @Override
    public void destroy() {
        ofApplication.forEach(LossAtShutdown::report);
    }
}
