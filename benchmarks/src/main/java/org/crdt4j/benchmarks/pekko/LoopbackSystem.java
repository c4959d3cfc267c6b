// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.pekko;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;

/** Starts nodes of a Pekko cluster that listen on a free port of the loopback interface. */
public final class LoopbackSystem {

    private static final String CONFIGURATION = """
        pekko.library-extensions = []
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
        pekko.cluster.jmx.enabled = off
        pekko.loglevel = OFF
        pekko.stdout-loglevel = OFF
        pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
        """;

    private LoopbackSystem() {}

    /** Starts a node that has not joined a cluster yet. */
    public static ActorSystem start(String name) {
        return ActorSystem.create(name, ConfigFactory.parseString(CONFIGURATION).withFallback(ConfigFactory.load()));
    }
}
