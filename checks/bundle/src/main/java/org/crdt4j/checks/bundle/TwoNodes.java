// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.bundle;

import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/** Lets two nodes count together, and fails unless they agree. */
public final class TwoNodes {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private TwoNodes() {}

    /** Runs the nodes. The argument is the version that the jars have to name. */
    public static void main(String[] arguments) {
        String version = arguments[0];
        expect(version, Replica.class.getPackage().getImplementationVersion());
        expect(version, GossipNode.class.getPackage().getImplementationVersion());

        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open();
                GossipNode first = node(eu).start();
                GossipNode second = node(us).seeds(first.address().toString()).start()) {
            eu.counter("visits").increment(2);
            us.counter("visits").increment(3);
            first.confirm(1, LIMIT).join();
            second.confirm(1, LIMIT).join();
            expect(5L, eu.counter("visits").value());
            expect(5L, us.counter("visits").value());
        }
        System.out.println("Two nodes of crdt4j " + version + " agree.");
    }

    private static GossipNode.Builder node(Replica replica) {
        return GossipNode.builder(replica).cluster("rehearsal").listen("127.0.0.1", 0);
    }

    private static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("Expected " + expected + ", but found " + actual);
        }
    }
}
