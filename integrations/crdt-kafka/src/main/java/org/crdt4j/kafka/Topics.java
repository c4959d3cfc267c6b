// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.crdt4j.kafka.KafkaObjectsException.Reason;

/** Creates missing topics, and refuses topics whose settings would lose data. */
final class Topics {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final short WANTED_REPLICAS = 3;
    private static final String FOREVER = "-1";

    private final Admin admin;
    private final TopicLayout layout;
    private final long end;

    Topics(Admin admin, TopicLayout layout) {
        this.admin = admin;
        this.layout = layout;
        this.end = System.nanoTime() + layout.timeout().toNanos();
    }

    /** Returns the broker's retention of changes; empty if it is unlimited. */
    Optional<Duration> check() {
        try {
            List<String> names = List.of(layout.changes(), layout.states());
            List<String> missing = new ArrayList<>();
            for (String name : names) {
                if (!exists(name)) {
                    missing.add(name);
                }
            }
            if (!missing.isEmpty()) {
                create(missing);
            }
            Map<String, TopicDescription> topics = awaitAll(names);
            topics.values().forEach(this::checkPartitions);
            return checkSettings(topics);
        } catch (ExecutionException | TimeoutException failure) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    "the topics of '" + layout.name()
                            + "' cannot be checked: check bootstrap.servers, and that the brokers run"
                            + " and accept this process (" + failure + ")",
                    failure);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE, "interrupted while looking at the topics", interruption);
        }
    }

    private <T> T get(KafkaFuture<T> future) throws ExecutionException, InterruptedException, TimeoutException {
        return future.get(Math.max(1, end - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private boolean exists(String name) throws ExecutionException, InterruptedException, TimeoutException {
        try {
            get(admin.describeTopics(List.of(name)).allTopicNames());
            return true;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            throw failure;
        }
    }

    private void create(List<String> names) throws ExecutionException, InterruptedException, TimeoutException {
        int brokers = get(admin.describeCluster().nodes()).size();
        short replicas = (short) Math.min(WANTED_REPLICAS, brokers);
        List<NewTopic> topics = new ArrayList<>();
        for (String name : names) {
            Map<String, String> settings = new HashMap<>();
            settings.put("cleanup.policy", "delete");
            settings.put("retention.bytes", FOREVER);
            settings.put("retention.ms", FOREVER); // the instances delete what the states cover
            settings.put("unclean.leader.election.enable", "false");
            settings.put("min.insync.replicas", "" + Math.min(2, replicas));
            topics.add(new NewTopic(name, layout.shards(), replicas).configs(settings));
        }
        for (KafkaFuture<Void> created : admin.createTopics(topics).values().values()) {
            try {
                get(created);
            } catch (ExecutionException failure) {
                if (!(failure.getCause() instanceof TopicExistsException)) { // another instance was faster
                    throw failure;
                }
            }
        }
    }

    /* a broker may not know a new topic at once */
    private Map<String, TopicDescription> awaitAll(List<String> names)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            try {
                return get(admin.describeTopics(names).allTopicNames());
            } catch (ExecutionException failure) {
                if (!(failure.getCause() instanceof UnknownTopicOrPartitionException) || System.nanoTime() > end) {
                    throw failure;
                }
            }
        }
    }

    private void checkPartitions(TopicDescription topic) {
        int partitions = topic.partitions().size();
        if (partitions < layout.shards()) {
            throw wrong(
                    topic.name(),
                    "has " + partitions + " partitions, and the objects are spread over " + layout.shards()
                            + " shards: add partitions, or, if there are no objects yet, open them with shards("
                            + partitions + ")");
        }
    }

    private static KafkaObjectsException wrong(String topic, String problem) {
        return new KafkaObjectsException(Reason.WRONG_TOPIC, "the topic " + topic + " " + problem);
    }

    private Optional<Duration> checkSettings(Map<String, TopicDescription> topics)
            throws ExecutionException, InterruptedException, TimeoutException {
        Map<ConfigResource, Config> all = get(admin.describeConfigs(topics.keySet().stream()
                        .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                        .toList())
                .all());
        long retention = -1;
        for (Map.Entry<ConfigResource, Config> each : all.entrySet()) {
            String topic = each.getKey().name();
            Config settings = each.getValue();
            require(topic, settings, "cleanup.policy", "delete");
            require(topic, settings, "retention.bytes", FOREVER);
            if (topic.equals(layout.states())) {
                require(topic, settings, "retention.ms", FOREVER);
            } else {
                retention = Long.parseLong(settings.get("retention.ms").value());
            }
            if (Long.parseLong(settings.get("max.message.bytes").value()) < Bundle.MAX_BYTES + 10_000) {
                throw wrong(topic, "takes messages of less than 1 MiB: set max.message.bytes to 1048588 or more");
            }
            int replicas = Objects.requireNonNull(topics.get(topic))
                    .partitions()
                    .get(0)
                    .replicas()
                    .size();
            boolean isWeak = replicas > 1
                    && (Integer.parseInt(settings.get("min.insync.replicas").value()) < 2
                            || Boolean.parseBoolean(settings.get("unclean.leader.election.enable")
                                    .value()));
            if (isWeak) {
                LOGGER.log(
                        Level.WARNING,
                        "the topic {0} can lose confirmed changes when a broker fails: set min.insync.replicas=2 and"
                                + " unclean.leader.election.enable=false",
                        topic);
            }
        }
        return retention < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(retention));
    }

    private static void require(String topic, Config settings, String name, String wanted) {
        String present = settings.get(name).value();
        if (!wanted.equals(present)) {
            throw wrong(
                    topic,
                    "has " + name + "=" + present + ", with which data would be lost: set " + name + "=" + wanted);
        }
    }
}
