// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;

/**
 * Reports in Spring's log the changes that a node has not handed over. The node logs them too, but through {@code java.util.logging}, which
 * has no handler by then: Spring Boot removes its bridge before it destroys the beans, and the JVM removes all others when it shuts down.
 */
final class LossAtShutdown {

    private final GossipNode node;

    /* A single instance, as on a developer's machine, always ends with its changes, and so gets no warning. */
    private final boolean wasLast;

    /** Takes a node that is about to stop. */
    LossAtShutdown(GossipNode node) {
        this.node = node;
        long members = node.members().stream()
                .filter(member -> member.state() != MemberState.LEFT)
                .count();
        wasLast = node.hasData() && members <= 1;
    }

    /** Reports the changes if the node has stopped. */
    void report() {
        long changes = node.isClosed() ? node.unconfirmedAtClose() : 0;
        if (changes == 0) {
            return;
        }
        Log log = LogFactory.getLog("org.crdt4j.spring");
        String fact = node.replica().name() + " has stopped with " + changes + (changes == 1 ? " change" : " changes")
                + " that no other instance has confirmed. ";
        String loss = "It has no storage, so they may be lost. To keep such changes, set " + StorageDirectory.PROPERTY
                + ", or stop an instance only while another one is ready";
        boolean isStored = !node.replica().parts().succession().isEphemeral();
        if (!isStored && !wasLast) {
            log.warn(fact + loss);
        } else if (!isStored) {
            log.info(fact + loss);
        } else if (!wasLast) {
            log.info(fact + "They are in its storage, and spread when it starts again");
        }
    }
}
