// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.time.Duration;
import java.util.List;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.jdbc.testing.PostgresCluster;

/** Two servers that write spaces, of which only the child has a follower. */
final class FollowerScene extends Scene {

    private final String url = Servers.newSchema();

    FollowerScene() {
        PostgresCluster.execute(url, SpaceFollower.schema());
        PostgresCluster.execute(url, FollowerPart.TABLE);
    }

    @Override
    List<String> child() {
        return List.of("follower", url, "true");
    }

    @Override
    Side startPeer(Run run) {
        return run.healthyService(List.of("follower", url, "false"));
    }

    @Override
    void check(Run run) {
        run.awaitYes(run.child(), "is healthy");
        run.rest(Duration.ofSeconds(3)); // figures from before a shortage are then no longer new
        run.awaitYes(run.child(), "has new figures");
    }
}
