// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Two servers that share a space. On PostgreSQL they notify each other, which would hide a poll that has ended. On SQLite they only poll. */
final class SpacesScene extends Scene {

    /* Spaces whose lease is no longer renewed stop storing after half of its 30 seconds. */
    private static final Duration HALF_A_LEASE = Duration.ofSeconds(16);

    private final List<String> arguments;

    SpacesScene(String... arguments) {
        this.arguments = List.of(arguments);
    }

    @Override
    List<String> child() {
        return arguments;
    }

    @Override
    Side startPeer(Run run) {
        return run.healthyService(child());
    }

    @Override
    void check(Run run) {
        run.rest(HALF_A_LEASE);
        run.awaitYes(run.child(), "is healthy");
        run.checkExchange();
    }

    @Override
    Optional<Content> stored() {
        return contentOf(arguments);
    }
}
