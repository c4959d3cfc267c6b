// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.crdt4j.testing.Await.until;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.MetadataVersion;
import org.crdt4j.examples.broker.LocalBroker;

/** A cluster of three brokers on loopback, each a process that can be killed or paused. */
final class BrokerProcesses implements AutoCloseable {

    static final int COUNT = 3;

    private final Path folder;
    private final boolean hasDefaults;
    private final List<String> addresses = freeAddresses();
    private final Process[] processes = new Process[COUNT];

    /** Prepares brokers that notice a failure early, and know only the classic protocol of groups. */
    BrokerProcesses(Path folder) throws Exception {
        this(folder, false);
    }

    /** Prepares brokers with Kafka's own timeouts and protocols. */
    static BrokerProcesses withDefaults(Path folder) throws Exception {
        return new BrokerProcesses(folder, true);
    }

    private BrokerProcesses(Path folder, boolean hasDefaults) throws Exception {
        this.folder = folder;
        this.hasDefaults = hasDefaults;
        String cluster = Uuid.randomUuid().toString();
        for (int broker = 0; broker < COUNT; broker++) {
            String log = folder.resolve("log" + broker).toString();
            try (OutputStream file = Files.newOutputStream(folder.resolve(broker + ".properties"))) {
                settings(broker, log).store(file, null);
            }
            new Formatter()
                    .setNodeId(broker)
                    .setClusterId(cluster)
                    .setDirectories(List.of(log))
                    .setMetadataLogDirectory(log)
                    .setControllerListenerName("CONTROLLER")
                    .setReleaseVersion(MetadataVersion.latestProduction())
                    .setFeatureLevel("group.version", (short) (hasDefaults ? 1 : 0))
                    .setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                    .run();
        }
    }

    /* those of the brokers, then those of their controllers */
    private static List<String> freeAddresses() throws IOException {
        List<String> free = new ArrayList<>();
        while (free.size() < 2 * COUNT) {
            free.add("127.0.0.1:" + LocalBroker.freePort());
        }
        return free;
    }

    private Properties settings(int broker, String log) {
        Properties settings = new Properties();
        String listeners = "PLAINTEXT://" + addresses.get(broker) + ",CONTROLLER://" + addresses.get(COUNT + broker);
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", "" + broker);
        settings.put("listeners", listeners);
        settings.put("advertised.listeners", listeners);
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put(
                "controller.quorum.voters",
                IntStream.range(0, COUNT)
                        .mapToObj(each -> each + "@" + addresses.get(COUNT + each))
                        .collect(Collectors.joining(",")));
        settings.put("log.dirs", log);
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("auto.create.topics.enable", "false");
        /* On a busy machine, a starting broker would give up. */
        settings.put("initial.broker.registration.timeout.ms", "600000");
        if (!hasDefaults) {
            settings.put("group.initial.rebalance.delay.ms", "0");
            settings.put("broker.heartbeat.interval.ms", "500");
            settings.put("broker.session.timeout.ms", "5000");
        }
        settings.put("log.cleaner.enable", "false");
        settings.put("log.index.size.max.bytes", "65536");
        settings.put("num.network.threads", "1");
        settings.put("num.io.threads", "3");
        return settings;
    }

    Properties properties() {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", String.join(",", addresses.subList(0, COUNT)));
        return properties;
    }

    void start(int broker) throws IOException {
        processes[broker] = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx400m",
                        "-Duser.language=en", // the broker does not start in a Turkish locale
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "kafka.Kafka",
                        folder.resolve(broker + ".properties").toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(broker + ".out").toFile())
                .start();
    }

    /** Starts all brokers, and waits until the cluster has them. */
    void startAll(Admin admin) throws IOException {
        for (int broker = 0; broker < COUNT; broker++) {
            start(broker);
        }
        until("all brokers run", () -> {
            try {
                return admin.describeCluster().nodes().get().size() == COUNT;
            } catch (ExecutionException notYet) {
                return false;
            }
        });
    }

    /** Waits until all brokers have all records of these topics, and each leads its share of the partitions. */
    static void awaitBalance(Admin admin, List<String> topics) {
        until("the brokers have recovered", () -> {
            try {
                List<TopicPartitionInfo> partitions =
                        admin.describeTopics(topics).allTopicNames().get().values().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .toList();
                if (partitions.stream().anyMatch(each -> each.isr().size() < COUNT)) {
                    return false;
                } else if (partitions.stream()
                        .allMatch(each -> each.replicas().get(0).equals(each.leader()))) {
                    return true;
                }
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
                return false;
            } catch (ExecutionException notYet) {
                return false;
            }
        });
    }

    /** Makes a broker silent. Its connections stay open, and new ones are accepted. */
    void pause(int broker) throws IOException {
        signal("STOP", broker);
    }

    void resume(int broker) throws IOException {
        signal("CONT", broker);
    }

    private void signal(String name, int broker) throws IOException {
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + processes[broker].pid()).start();
        if (kill.onExit().join().exitValue() != 0) {
            throw new IOException("the broker " + broker + " has not got the signal " + name);
        }
    }

    void kill(int broker) {
        if (processes[broker] != null) {
            processes[broker].destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        IntStream.range(0, COUNT).forEach(this::kill);
    }
}
