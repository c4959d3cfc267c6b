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
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.jspecify.annotations.Nullable;

/** Creates missing topics, and refuses topics whose settings would lose data. */
final class Topics {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final short WANTED_REPLICAS = 3;
    private static final String FOREVER = "-1";
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String TRANSACTION_REPLICAS = "transaction.state.log.replication.factor";
    private static final int LEAST_RIGHTS_MILLIS = 2_000;
    private static final int RIGHTS_CHECKS_IN_PATIENCE = 15;

    private final Admin admin;
    private final TopicLayout layout;
    private final long end;
    private final List<String> weaknesses = new ArrayList<>();

    Topics(Admin admin, TopicLayout layout) {
        this.admin = admin;
        this.layout = layout;
        this.end = System.nanoTime() + layout.timeout().toNanos();
    }

    /**
     * What the topics are like.
     *
     * @param retention how long the brokers keep changes; empty if that is unlimited
     * @param topicIds see {@link TopicLayout#topicIds}
     * @param weaknesses why the failure of one broker or the retention could lose confirmed changes, each with the remedy
     */
    record Found(Optional<Duration> retention, long topicIds, List<String> weaknesses) {}

    Found check() {
        try {
            List<String> names = List.of(layout.changes(), layout.states());
            List<String> missing = new ArrayList<>();
            for (String name : names) {
                if (!exists(name)) {
                    missing.add(name);
                }
            }
            if (missing.equals(List.of(layout.changes())) && hasStates() && !exists(layout.changes())) {
                throw new KafkaObjectsException(
                        Reason.DATA_MISSING,
                        layout.states() + " has records, but " + layout.changes()
                                + " does not exist. If the topics are a copy, copy both");
            }
            if (!missing.isEmpty()) {
                create(missing);
            }
            Map<String, TopicDescription> topics = onceKnown(
                    () -> admin.describeTopics(names, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                            .allTopicNames());
            topics.values().forEach(this::checkPartitions);
            topics.values().forEach(topic -> Rights.check(layout, topic));
            Optional<Duration> retention = checkSettings(topics);
            checkTransactions();
            return new Found(retention, idsOf(topics), weaknesses);
        } catch (ExecutionException | TimeoutException failure) {
            if (failure.getCause() instanceof AuthorizationException refusal) {
                throw Rights.lacking(layout, String.valueOf(refusal.getMessage()), refusal);
            }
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

    private boolean hasStates() throws ExecutionException, InterruptedException, TimeoutException {
        TopicPartition first = new TopicPartition(layout.states(), 0);
        return get(admin.listOffsets(Map.of(first, OffsetSpec.latest())).partitionResult(first))
                        .offset()
                > 0;
    }

    private long idsOf(Map<String, TopicDescription> topics) {
        Uuid changes = Objects.requireNonNull(topics.get(layout.changes())).topicId();
        Uuid states = Objects.requireNonNull(topics.get(layout.states())).topicId();
        return changes == null || changes.equals(Uuid.ZERO_UUID) ? 0 : TopicLayout.hashOf(changes + " " + states) >>> 1;
    }

    /* Without this right no states are written. Any other outcome, such as that the id is not in use, says nothing against it. */
    private void checkTransactions() throws InterruptedException {
        String id = layout.states() + ".0";
        /* only a part of the patience, since brokers without a coordinator of transactions never answer */
        long share = layout.timeout().toMillis() / RIGHTS_CHECKS_IN_PATIENCE;
        int millis = (int) Math.min(Integer.MAX_VALUE, Math.max(LEAST_RIGHTS_MILLIS, share));
        try {
            get(admin.describeTransactions(List.of(id), new DescribeTransactionsOptions().timeoutMs(millis))
                    .all());
        } catch (ExecutionException | TimeoutException failure) {
            if (failure.getCause() instanceof AuthorizationException refusal) {
                throw Rights.lacking(layout, "the transactional id " + id, refusal);
            } else if (failure.getCause() instanceof RetriableException) {
                warnOfTooFewBrokers();
            }
        }
    }

    /* Such brokers are not refused, since small changes work without transactions. */
    private void warnOfTooFewBrokers() throws InterruptedException {
        try {
            for (Node any :
                    get(admin.describeCluster().nodes()).stream().limit(1).toList()) {
                ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, any.idString());
                Config settings = Objects.requireNonNull(
                        get(admin.describeConfigs(List.of(broker)).all()).get(broker));
                int needed = Integer.parseInt(value(settings, TRANSACTION_REPLICAS, "1"));
                int brokers = brokers();
                if (needed > brokers) {
                    LOGGER.log(
                            Level.WARNING,
                            "'" + layout.name()
                                    + "' cannot write snapshots or large changes, because the brokers cannot"
                                    + " serve transactions with " + TRANSACTION_REPLICAS + "=" + needed
                                    + ". Set that and transaction.state.log.min.isr to at most " + brokers
                                    + ", or add brokers");
                }
            }
        } catch (ExecutionException | TimeoutException hidden) { // the first transaction names the settings too
        }
    }

    /* Includes those that are down: they get their replicas when they are back. */
    private int brokers() throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                            .nodes())
                    .size();
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof UnsupportedVersionException)) {
                throw failure;
            }
            return get(admin.describeCluster().nodes()).size();
        }
    }

    private void create(List<String> names) throws ExecutionException, InterruptedException, TimeoutException {
        short replicas = (short) Math.min(WANTED_REPLICAS, brokers());
        /* the instances delete what the states cover */
        Map<String, String> needed =
                Map.of("cleanup.policy", "delete", "retention.bytes", FOREVER, "retention.ms", FOREVER);
        Map<String, String> all = new HashMap<>(needed);
        all.put(UNCLEAN, "false");
        all.put(MIN_IN_SYNC, "" + Math.min(2, replicas));
        for (String name : names) {
            /* a managed service may reserve the last two; what it sets is checked like any other topic */
            if (create(name, replicas, all) != null) {
                Throwable refusal = create(name, replicas, needed);
                if (refusal != null) {
                    throw wrong(
                            name,
                            "cannot be created (" + refusal.getMessage() + "): create it with " + layout.shards()
                                    + " partitions and " + new TreeMap<>(needed));
                }
            }
        }
    }

    /* Returns why the brokers refuse the settings, or null if the topic exists now. */
    private @Nullable Throwable create(String name, short replicas, Map<String, String> settings)
            throws ExecutionException, InterruptedException, TimeoutException {
        try {
            get(admin.createTopics(List.of(new NewTopic(name, layout.shards(), replicas).configs(settings)))
                    .all());
        } catch (ExecutionException failure) {
            Throwable cause = failure.getCause();
            if (cause instanceof AuthorizationException) {
                throw Rights.lacking(layout, "Create on " + name, cause);
            } else if (cause instanceof PolicyViolationException
                    || cause instanceof InvalidConfigurationException
                    || cause instanceof InvalidReplicationFactorException
                    || cause instanceof InvalidRequestException) {
                return cause;
            } else if (!(cause instanceof TopicExistsException)) { // another instance was faster
                throw failure;
            }
        }
        return null;
    }

    /* a broker may not know a new topic at once */
    private <T> T onceKnown(Supplier<KafkaFuture<T>> request)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            try {
                return get(request.get());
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
        Map<ConfigResource, Config> all = onceKnown(() -> admin.describeConfigs(topics.keySet().stream()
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
                retention = Long.parseLong(value(settings, "retention.ms", FOREVER));
                if (retention >= 0) {
                    weaknesses.add("the topic " + topic
                            + " loses confirmed changes if no instance runs within its retention.ms=" + retention
                            + ": set retention.ms=-1");
                }
            }
            if (Long.parseLong(value(settings, "max.message.bytes", "" + Integer.MAX_VALUE))
                    < Bundle.MAX_BYTES + 10_000) {
                throw wrong(topic, "takes messages of less than 1 MiB: set max.message.bytes to 1048588 or more");
            }
            checkReplicas(Objects.requireNonNull(topics.get(topic)), settings);
        }
        return retention < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(retention));
    }

    private void checkReplicas(TopicDescription topic, Config settings)
            throws ExecutionException, InterruptedException, TimeoutException {
        int replicas = topic.partitions().stream()
                .limit(layout.shards())
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElseThrow();
        String subject = "the topic " + topic.name() + " can lose confirmed changes when a broker fails: ";
        if (replicas == 1 && brokers() > 1) {
            weaknesses.add(subject + "give it a replication factor of 3");
        } else if (replicas > 1
                && (Integer.parseInt(value(settings, MIN_IN_SYNC, "2")) < 2
                        || Boolean.parseBoolean(value(settings, UNCLEAN, "false")))) {
            weaknesses.add(subject + "set " + MIN_IN_SYNC + "=2 and " + UNCLEAN + "=false");
        } else if (replicas == 2 && brokers() > 2) {
            LOGGER.log(
                    Level.WARNING,
                    "the topic {0} cannot be written while a broker is down: give it a replication factor of 3",
                    topic.name());
        }
    }

    /* a managed service may hide a setting */
    static String value(Config settings, String name, String otherwise) {
        ConfigEntry entry = settings.get(name);
        return entry == null || entry.value() == null ? otherwise : entry.value();
    }

    private static void require(String topic, Config settings, String name, String wanted) {
        String present = value(settings, name, wanted);
        if (!wanted.equals(present)) {
            throw wrong(
                    topic,
                    "has " + name + "=" + present + ", with which data would be lost: set " + name + "=" + wanted);
        }
    }
}
