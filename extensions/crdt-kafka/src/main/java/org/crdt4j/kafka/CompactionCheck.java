// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.crdt4j.kafka.KafkaObjectsException.Reason;

/** Refuses to count a compacted topic, in which two readers can see different records. It does nothing once it has passed. Not thread-safe. */
final class CompactionCheck implements Runnable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    private final Clients clients;
    private final String topic;
    private boolean hasPassed;
    private boolean wasMissing;

    CompactionCheck(Clients clients, String topic) {
        this.clients = clients;
        this.topic = topic;
    }

    @Override
    public void run() {
        if (hasPassed) {
            return;
        }
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Admin admin = clients.admin();
        try {
            var settings = admin.describeConfigs(List.of(resource)).all();
            check(Objects.requireNonNull(clients.watch.await(admin, settings).get(resource)));
        } catch (ExecutionException failure) {
            handle(failure);
        } catch (InterruptedException interruption) {
            throw new InterruptException(interruption);
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private void check(Config settings) {
        String policy = Topics.value(settings, "cleanup.policy", "delete");
        if (policy.contains("compact")) {
            throw new KafkaObjectsException(
                    Reason.WRONG_TOPIC,
                    "the topic " + topic + " has cleanup.policy=" + policy
                            + ", so Kafka may remove records before they are"
                            + " counted: count a topic with cleanup.policy=delete, or store the records under their keys in a map");
        }
        hasPassed = true;
    }

    private void handle(ExecutionException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof UnknownTopicOrPartitionException) {
            if (!wasMissing) {
                LOGGER.log(
                        Level.WARNING, "the reader waits for the topic " + topic + ": create it, or correct its name");
            }
            wasMissing = true;
        } else if (cause instanceof InvalidTopicException) {
            throw new KafkaObjectsException(Reason.WRONG_TOPIC, "no topic can have the name '" + topic + "'", cause);
        } else if (cause instanceof RetriableException || cause instanceof AuthenticationException) {
            throw unreachable(topic, failure);
        } else {
            hasPassed = true;
            LOGGER.log(
                    Level.WARNING,
                    "the settings of the topic " + topic + " cannot be read (" + cause + "): make sure that it is not"
                            + " compacted, or grant this process DescribeConfigs");
        }
    }

    static KafkaObjectsException unreachable(String topic, Exception failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return new KafkaObjectsException(
                Reason.UNREACHABLE,
                "the topic " + topic + " cannot be read: check bootstrap.servers and the other properties ("
                        + cause.getMessage() + ")",
                failure);
    }
}
