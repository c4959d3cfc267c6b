// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A rolling update of two pods without disks, with maxSurge 2 and maxUnavailable 0: an old pod is stopped as soon as a new one is ready.
 * The old pods are frozen while the new ones start, so these find only each other.
 */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it freezes and ends the pods by POSIX signals")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class RolloutTest {

    private final List<Pod> pods = new ArrayList<>();

    /** The application. It answers each line of its input with a line. */
    static final class Shop {

        private Shop() {}

        public static void main(String[] properties) throws IOException {
            ConfigurableApplicationContext application = Application.start(StarterTest.Nothing.class, properties);
            application.registerShutdownHook();
            ReplicatedSet<String> orders = application.getBean(Replica.class).set("orders");
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                if (line.startsWith("order")) {
                    orders.add(line);
                }
                ReadinessState state =
                        application.getBean(ApplicationAvailability.class).getReadinessState();
                System.out.println((state == ReadinessState.ACCEPTING_TRAFFIC ? "ready " : "waiting ") + orders.size());
            }
        }
    }

    private record Pod(Process process, String address, BufferedReader answers) {

        String ask(String line) {
            try {
                process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
                process.getOutputStream().flush();
                return Objects.requireNonNull(answers.readLine(), "the pod has ended");
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        boolean isReady() {
            return ask("probe").startsWith("ready");
        }

        void signal(String name) throws Exception {
            assertEquals(
                    0,
                    new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                            .start()
                            .waitFor());
        }
    }

    @AfterEach
    void stop() {
        pods.forEach(pod -> pod.process.destroyForcibly());
    }

    @Test
    void rollout_stopsNoOldPodBeforeANewOneHasTheData() throws Exception {
        List<Pod> old = startTwo();
        Application.await(() -> old.stream().allMatch(Pod::isReady)); // a new cluster needs no manual step
        old.get(0).ask("order 1");
        old.get(1).ask("order 2");
        Application.await(() -> old.stream().allMatch(pod -> pod.ask("probe").equals("ready 2")));
        for (Pod pod : old) {
            pod.signal("STOP");
        }

        List<Pod> fresh = startTwo();
        fresh.forEach(pod -> assertEquals("waiting 0", pod.ask("probe")));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3); // longer than a new cluster waits
        Application.await(() -> {
            fresh.forEach(pod -> assertEquals("waiting 0", pod.ask("probe")));
            return System.nanoTime() - end > 0;
        });

        for (Pod pod : old) {
            pod.signal("CONT");
        }
        for (int index = 0; index < 2; index++) {
            Application.await(fresh.get(index)::isReady);
            assertEquals("ready 2", fresh.get(index).ask("probe"));
            old.get(index).signal("TERM");
            old.get(index).process.waitFor();
        }
        fresh.get(0).ask("order 3");
        Application.await(() -> fresh.get(1).ask("probe").equals("ready 3"));
    }

    /* The starter must load without them. */
    private static String withoutOptionalJars() {
        Pattern optional = Pattern.compile(
                "caffeine|crdt-yjs|jakarta.servlet|tomcat|micrometer-core|spring-(tx|jdbc|boot-sql|boot-health)");
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !optional.matcher(entry).find())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /* A closed connection lingers on the port, so the system gives it to no other process that asks for a free one. */
    private static int freePort() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket door = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, door.getLocalPort())) {
            door.accept().close(); // it lingers at the end that closes first
            return client.getPort();
        }
    }

    /* The seeds are all pods, ready or not, as with a headless service. */
    private List<Pod> startTwo() throws IOException {
        List<String> addresses = List.of("127.0.0.1:" + freePort(), "127.0.0.1:" + freePort());
        List<String> seeds = new ArrayList<>(addresses);
        pods.forEach(pod -> seeds.add(pod.address));
        for (String address : addresses) {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-Xlog:disable", // warnings of the JVM would be taken for answers
                            "-cp",
                            withoutOptionalJars(),
                            Shop.class.getName(),
                            "crdt4j.node.cluster=rollout-"
                                    + ProcessHandle.current().pid(),
                            "crdt4j.node.listen=" + address,
                            "crdt4j.node.start-without-data=true",
                            "crdt4j.node.catch-up-timeout=100ms",
                            "crdt4j.node.seeds=" + String.join(",", seeds))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            pods.add(new Pod(process, address, process.inputReader(StandardCharsets.UTF_8)));
        }
        return List.copyOf(pods.subList(pods.size() - 2, pods.size()));
    }
}
