// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.broker;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.MetadataVersion;

/** A broker of Apache Kafka in this process, on loopback, with its data in a temporary folder. For demos and tests: it is started by internal API of Kafka. */
public final class LocalBroker implements AutoCloseable {

    private final Path folder = Files.createTempDirectory("crdt-kafka");
    private final Properties settings = new Properties();
    private final String address = "127.0.0.1:" + freePort();
    private KafkaRaftServer server;

    /**
     * Starts a broker.
     *
     * @throws IOException if its data cannot be written
     */
    public LocalBroker() throws IOException {
        this(Map.of());
    }

    /**
     * Starts a broker with further settings.
     *
     * @throws IOException if its data cannot be written
     */
    public LocalBroker(Map<String, String> more) throws IOException {
        replaceTurkishLocale();
        String controller = "127.0.0.1:" + freePort();
        String log = log().toString();
        String listeners = "PLAINTEXT://" + address + ",CONTROLLER://" + controller;
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", "1");
        settings.put("listeners", listeners);
        settings.put("advertised.listeners", listeners);
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("controller.quorum.voters", "1@" + controller);
        settings.put("log.dirs", log);
        for (String each : List.of("offsets.topic", "transaction.state.log", "share.coordinator.state.topic")) {
            settings.put(each + ".replication.factor", "1");
            settings.put(each + ".num.partitions", "1");
            settings.put(each + ".min.isr", "1");
        }
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("auto.create.topics.enable", "false");
        settings.put("broker.heartbeat.interval.ms", "200"); // starting and stopping wait for heartbeats
        settings.put("log.cleaner.dedupe.buffer.size", "2097152");
        settings.put("log.index.size.max.bytes", "65536");
        settings.putAll(more);
        try {
            new Formatter()
                    .setNodeId(1)
                    .setClusterId(Uuid.randomUuid().toString())
                    .setDirectories(List.of(log))
                    .setMetadataLogDirectory(log)
                    .setControllerListenerName("CONTROLLER")
                    .setReleaseVersion(MetadataVersion.latestProduction())
                    .setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                    .run();
        } catch (Exception failure) {
            throw new IOException("the folder of the broker cannot be prepared", failure);
        }
        server = started();
    }

    /**
     * Returns a port for a broker. A closed connection lingers on it, so the system gives it to no other process that asks for a free one.
     *
     * @throws IOException if there is none
     */
    public static int freePort() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket door = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, door.getLocalPort())) {
            door.accept().close(); // it lingers at the end that closes first
            return client.getPort();
        }
    }

    /* The broker finds the constant for its protocol "classic" by the upper case of the default locale, and accepts no other
     * spelling. It reads its settings again while it runs, so the locale cannot be restored. */
    private static void replaceTurkishLocale() {
        if (!"i".toUpperCase(Locale.getDefault()).equals("I")) {
            Locale.setDefault(Locale.ROOT);
        }
    }

    private KafkaRaftServer started() {
        var started = new KafkaRaftServer(new KafkaConfig(settings, false), Time.SYSTEM);
        started.startup();
        return started;
    }

    /** {@return HOST:PORT} */
    public String address() {
        return address;
    }

    /** {@return what a client needs to reach it} */
    public Properties properties() {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", address);
        return properties;
    }

    /** {@return the folder that has a folder for each partition} */
    public Path log() {
        return folder.resolve("log");
    }

    /** Stops it, and keeps its data. */
    public void stop() {
        server.shutdown();
        server.awaitShutdown();
    }

    /** Starts it again. */
    public void start() {
        server = started();
    }

    @Override
    public void close() throws IOException {
        stop();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
