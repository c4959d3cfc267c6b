// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.crdt4j.net.node.GossipNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Three real processes without disks book all recorded orders, while each of them is replaced three times. */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it ends the processes by POSIX signals")
@Timeout(value = 12, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("scale-10")
final class DeploymentTest {
    private static final int PODS = 3;
    private static final int ROUNDS = 3 * PODS;

    private record Pod(Process process, String address, BufferedReader answers) {}

    private final String cluster = UUID.randomUUID().toString();
    private final List<Process> processes = new ArrayList<>();
    private final List<Pod> running = new ArrayList<>();
    private final Set<Integer> answered = new HashSet<>();
    private final List<Movement> orders;

    DeploymentTest() throws Exception {
        orders = GroundTruth.WHOLE.movements();
    }

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void processesThatGetSigterm_loseNoOrder() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            List<Integer> share = startRound(round, 0);
            Pod old = running.remove(0);
            read(old, share.size());
            old.process().toHandle().destroy();
            assertEquals("unconfirmed 0", old.answers().readLine());
            endRound(round, old);
        }
        assertEquals(orders.size(), answered.size());
        assertAnsweredOrdersAreBooked();
    }

    @Test
    void processesThatAreKilled_loseNoConfirmedOrder() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            List<Integer> share = startRound(round, 1);
            Pod old = running.remove(0);
            read(old, share.size() * (round + 1) / ROUNDS);
            old.process().toHandle().destroyForcibly();
            old.answers().lines().map(Integer::valueOf).forEach(answered::add);
            endRound(round, old);
        }
        assertAnsweredOrdersAreBooked();
    }

    /* The orders of the killed pod were not confirmed, so its answers promise nothing. */
    @Test
    void processThatGetsSigtermAfterAPeerWasKilled_losesNoOrder() throws Exception {
        long seed = Long.getLong("crdt4j.seed", 1);
        System.out.println("The moments of the kills have the seed " + seed);
        Random random = new Random(seed);
        for (int round = 0; round < PODS; round++) {
            int share = startRound(round, 0).size();
            Pod old = running.remove(0);
            int beforeTheKill = round == 0 ? share : random.nextInt(share);
            read(old, beforeTheKill);
            running.remove(0).process().destroyForcibly().waitFor();
            read(old, share - beforeTheKill);
            old.process().toHandle().destroy();
            assertEquals("unconfirmed 0", old.answers().readLine());
            old.process().waitFor();
            read(running.get(0), share(round, 2).size());
        }
        assertAnsweredOrdersAreBooked();
    }

    /* Starts the missing pods, and sends each pod its orders. Returns those of the oldest. */
    private List<Integer> startRound(int round, int confirmations) throws IOException {
        while (running.size() < PODS) {
            running.add(start());
        }
        for (int place = 0; place < PODS; place++) {
            List<Integer> share = share(round, place);
            // A PrintStream ignores that its process was killed.
            PrintStream input =
                    new PrintStream(running.get(place).process().getOutputStream(), true, StandardCharsets.UTF_8);
            new Thread(() -> share.forEach(number ->
                            input.println(number + "\t" + orders.get(number).sku() + "\t"
                                    + orders.get(number).units() + "\t" + confirmations)))
                    .start();
        }
        return share(round, 0);
    }

    private void endRound(int round, Pod old) throws IOException, InterruptedException {
        old.process().waitFor();
        for (int place = 1; place < PODS; place++) {
            read(running.get(place - 1), share(round, place).size());
        }
    }

    private List<Integer> share(int round, int place) {
        return IntStream.range(orders.size() * round / ROUNDS, orders.size() * (round + 1) / ROUNDS)
                .filter(number -> number % PODS == place)
                .boxed()
                .toList();
    }

    private void read(Pod pod, int count) throws IOException {
        for (int line = 0; line < count; line++) {
            answered.add(Integer.valueOf(Objects.requireNonNull(pod.answers().readLine(), "a pod has ended")));
        }
    }

    private Pod start() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(
                java,
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                OrderPod.class.getName(),
                cluster));
        command.addAll(addresses());
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        BufferedReader answers = process.inputReader(StandardCharsets.UTF_8);
        return new Pod(process, Objects.requireNonNull(answers.readLine(), "a pod has not started"), answers);
    }

    private List<String> addresses() {
        return running.stream().map(Pod::address).toList();
    }

    /* An order that was not answered may be booked or not, but the stock has to agree with that. */
    private void assertAnsweredOrdersAreBooked() {
        try (GossipNode auditor = OrderPod.join(cluster, addresses())) {
            Set<Integer> booked = auditor.replica().<Integer>set("orders").snapshot();
            System.out.println(
                    orders.size() + " orders, " + answered.size() + " answered, " + booked.size() + " booked");
            assertEquals(
                    0,
                    answered.stream().filter(number -> !booked.contains(number)).count(),
                    "lost orders");
            Map<String, Long> stock = new TreeMap<>();
            for (int number = 0; number < orders.size(); number++) {
                stock.merge(
                        orders.get(number).sku(),
                        booked.contains(number) ? orders.get(number).units() : 0,
                        Long::sum);
            }
            stock.forEach((sku, units) -> assertEquals(
                    units, auditor.replica().counter("stock/" + sku).value(), sku));
        }
    }
}
