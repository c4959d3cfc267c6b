// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.CatchUp;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Starts the node before the beans of the application, also under lazy initialization, so that they find the data of the peers. The replica
 * cannot do that itself: a customizer of the node may need the replica.
 */
final class NodeStartup implements BeanFactoryPostProcessor, BeanFactoryInitializer<ListableBeanFactory> {

    static final String NODE = "crdt4jNode";

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final String REGISTRATION = "org.springframework.boot.web.servlet.ServletContextInitializer";

    /** A web server creates its filters and servlets before all other beans, and begins with their registrations. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!beans.containsBeanDefinition(NODE) || !ClassUtils.isPresent(REGISTRATION, loader)) {
            return;
        }
        for (String name : beans.getBeanNamesForType(ClassUtils.resolveClassName(REGISTRATION, loader), true, false)) {
            if (beans.containsBeanDefinition(name)) {
                BeanDefinition registration = beans.getBeanDefinition(name);
                registration.setDependsOn(StringUtils.addStringToArray(registration.getDependsOn(), NODE));
            }
        }
    }

    @Override
    public void initialize(ListableBeanFactory beans) {
        if (beans.containsBeanDefinition(NODE)) {
            beans.getBean(NODE);
        }
    }

    /** Waits for the data of a peer, and beyond the timeout as long as objects keep arriving. */
    static void awaitData(GossipNode node, Duration timeout) {
        if (timeout.isZero()) {
            return;
        }
        try {
            long received = 0;
            while (!node.awaitData(timeout)) {
                long before = received;
                received = node.replica().catchUp().map(CatchUp::received).orElse(0L);
                if (received <= before) {
                    LOGGER.log(
                            Level.WARNING,
                            "{0} starts without the data of a peer, and is not ready until it has it; check"
                                    + " crdt4j.node.seeds, or raise crdt4j.node.catch-up-timeout from {1}",
                            node.replica().name(),
                            timeout);
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
