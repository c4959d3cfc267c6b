// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Two instances with a shard. They either write into it, or the child counts there the records that its peer produces. */
final class KafkaScene extends Scene {

    private final String broker = Servers.broker();
    private final String name = uniqueName();
    private final boolean counts;

    KafkaScene(boolean counts) {
        this.counts = counts;
        if (counts) {
            try (Admin admin = Admin.create(ShardsPart.properties(broker))) {
                admin.createTopics(List.of(new NewTopic(name, 2, (short) 1)))
                        .all()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
            }
        }
    }

    private List<String> instance(String instance) {
        return List.of(counts ? "counting" : "shards", broker, name, instance);
    }

    @Override
    List<String> child() {
        return instance(CountingPart.READER);
    }

    @Override
    Side startPeer(Run run) {
        return run.healthyService(instance("peer"));
    }

    @Override
    int heapMegabytes() {
        return 64;
    }

    @Override
    boolean childWrites() {
        return !counts;
    }

    /* The manual allows a shard whose update was interrupted to lose what it has not sent yet, if the confirmation of that fails.
     * The table counts these writes as dropped. */
    @Override
    Set<String> kept(Ledger child) {
        Set<String> kept = child.with(Event.RETURNED);
        kept.removeAll(child.with(Event.FAILED));
        return kept;
    }

    @Override
    void check(Run run) {
        run.awaitYes(run.child(), "is healthy");
    }

    @Override
    Optional<Content> stored() {
        return contentOf(instance("later"));
    }
}
