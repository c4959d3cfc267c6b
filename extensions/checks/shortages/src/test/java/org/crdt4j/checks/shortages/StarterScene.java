// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;

/** Two applications of Spring Boot with a node and a cache each. */
final class StarterScene extends Scene {

    private final String cluster = uniqueName();
    private final String seed = "127.0.0.1:" + freePort();

    @Override
    List<String> child() {
        return List.of("starter", cluster, "127.0.0.1:0", seed);
    }

    @Override
    Side startPeer(Run run) {
        synchronized (StarterScene.class) { // Spring Boot sets up the logging of the whole process
            return run.healthyService(List.of("starter", cluster, seed, seed));
        }
    }

    @Override
    int heapMegabytes() {
        return 64;
    }

    @Override
    void check(Run run) {
        checkEviction(run, run.child(), run.peer());
        checkEviction(run, run.peer(), run.child());
    }

    private static void checkEviction(Run run, Side evicting, Side caching) {
        run.ask(caching, "evict");
        run.awaitAnswer(caching, "load old", "old");
        run.ask(evicting, "evict");
        run.awaitAnswer(caching, "load new", "new");
    }

    @Override
    void checkReport(Run run) {
        run.awaitYes(run.child(), "health");
    }
}
