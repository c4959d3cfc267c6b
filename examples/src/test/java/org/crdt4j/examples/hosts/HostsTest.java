// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.crdt4j.examples.hosts.NodeProgram.Command;
import org.crdt4j.examples.snippets.ThreeMachines;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs nodes in real processes on several hosts, with firewalls, names, a load balancer and slow links. The cluster has to form or say why it
 * does not, and each scenario with a fault ends by comparing its nodes with the {@link Ledger}. {@code -Dcrdt4j.jars=FOLDER} runs the nodes on the
 * {@code crdt-core.jar} and {@code crdt-net.jar} of a release.
 *
 * <p>The hosts are up to nine network namespaces on one bridge without a route to the outside, and names come from a file for each.
 * The scenarios have a node on loopback, a machine that is off, firewalls that drop or reject, a rolling update behind a balancer that
 * hides the source, a first copy at 1 Mbit/s, a partition, a cut in one direction and a kill.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("faults")
final class HostsTest {
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Ledger ledger = new Ledger();
    private final Network network;

    HostsTest(@TempDir Path directory) {
        network = new Network(directory);
    }

    @BeforeEach
    void checkMachine() {
        Network.assumeAvailable();
    }

    @AfterEach
    void removeHosts() {
        network.close();
    }

    @Test
    void programOfTheManual_formsACluster_althoughEachMachineResolvesItsOwnNameToLoopback() throws Exception {
        List<Host> hosts = List.of(network.host("shop-1"), network.host("shop-2"), network.host("shop-3"));
        for (Host host : hosts) {
            network.name(host.name, host.address);
            host.resolve(host.name, "127.0.1.1");
        }
        List<Node> nodes = new ArrayList<>();
        for (Host host : hosts) {
            nodes.add(host.start(ledger, ThreeMachines.class, List.of(host.name)));
        }
        for (Node node : nodes) {
            await(node.host.name + " counts three visits", () -> node.number(Command.COUNT) == 3);
            assertFalse(node.hasLogged("loopback") || node.hasLogged("has no link"), node::log);
        }
    }

    @Test
    void nodesOnLoopbackByMistake_saySo_andNameTheMemberThatTheyCannotReach() throws Exception {
        Host eu = network.host("eu");
        Host us = network.host("us");
        Host asia = network.host("asia");
        us.resolve("us", "127.0.1.1");
        Node seed = eu.start(ledger);
        Node byName = us.start(ledger, "listen=us", "seeds=" + eu.seed());
        Node byDefault = asia.start(ledger, "listen=", "seeds=" + eu.seed());
        await("us names loopback", () -> byName.hasLogged("loopback", "127.0.1.1"));
        await("asia names loopback", () -> byDefault.hasLogged("loopback", eu.address));
        await("us names asia", () -> byName.hasLogged("has no link", "asia at 127.0.0.1:", "refused"));
        assertFalse(seed.hasLogged("loopback") || seed.hasLogged("has no link"), seed::log);
        writeAndAudit(1, List.of(seed, byName, byDefault));
    }

    @Test
    void firstStart_namesTheSilentAddresses_andEndsWhenTheyAnswer() throws Exception {
        List<Host> hosts = List.of(network.host("eu"), network.host("us"), network.host("asia"));
        for (Host host : hosts) {
            network.name(host.name, host.address, host.address6);
            host.firewall("meta nfproto ipv6 tcp dport 7400 drop");
        }
        Host off = hosts.get(2);
        off.unplug();
        String seeds = "seeds=eu:7400,us:7400,asia:7400";
        List<Node> nodes =
                List.of(hosts.get(0).start(ledger, seeds), hosts.get(1).start(ledger, seeds));
        Node first = nodes.get(0);
        await("eu names what is silent", () -> first.hasLogged("is not ready", off.address, hosts.get(1).address6));
        assertFalse(first.isReady());

        off.plugIn();
        hosts.forEach(Host::firewall);
        await("eu founds the cluster", () -> first.hasLogged("bootstraps a new cluster", off.address));
        awaitMesh(nodes);
        writeAndAudit(1, nodes);
    }

    @Test
    void podThatAFirewallRejects_warnsOfFounding_orWaitsWithJoinOnly() throws Exception {
        Host old = network.host("old");
        Host eager = network.host("eager");
        Host careful = network.host("careful");
        network.name("orders", old.address);
        Node first = old.start(ledger, "seeds=orders:7400");
        await("the first pod is ready", first::isReady);
        List.of(old, eager, careful).forEach(host -> host.firewall("tcp dport 7400 reject"));
        network.name("orders", old.address, eager.address, careful.address);
        Node founder = eager.start(ledger, "seeds=orders:7400");
        Node joiner = careful.start(ledger, "seeds=orders:7400", "joinOnly=true");
        await("the warning", () -> founder.hasLogged("bootstraps a new cluster", old.address, "joinOnly()"));
        await("the reason for waiting", () -> joiner.hasLogged("is not ready", "joinOnly()"));
        assertFalse(joiner.isReady());

        List.of(old, eager, careful).forEach(Host::firewall);
        List<Node> nodes = List.of(first, founder, joiner);
        awaitMesh(nodes);
        writeAndAudit(2, nodes);
    }

    @Test
    void rollingUpdateBehindABalancerThatHidesTheSource_endsWithAllLinks() throws Exception {
        Host balancer = network.host("balancer");
        List<Host> targets = new ArrayList<>();
        List<Node> nodes = new ArrayList<>();
        for (int number = 1; number <= 8; number++) {
            Host host = network.host("pod" + number);
            targets.add(host);
            balancer.balance(targets);
            Node pod = number == 1
                    ? host.start(ledger, "seeds=" + balancer.seed())
                    : host.start(ledger, "seeds=" + balancer.seed(), "joinOnly=true");
            await(host.name + " is ready", pod::isReady);
            pod.ask(Command.WRITE, 1);
            nodes.add(pod);
            if (nodes.size() > 4) {
                Node oldest = nodes.remove(0);
                awaitConfirmations(List.of(oldest));
                targets.remove(oldest.host);
                balancer.balance(targets);
                oldest.ask(Command.STOP_WRITING);
                assertEquals(0, oldest.number(Command.LEAVE), network::logs);
                oldest.kill();
            }
        }
        awaitMesh(nodes);
        audit(nodes);
    }

    @Test
    void firstCopyOverASlowLink_goesOnWhenTheOldPodFindsTheNewOneByName() throws Exception {
        int values = 7000;
        Host old = network.host("old");
        Host fresh = network.host("new");
        network.name("orders", old.address);
        fresh.limit("1mbit");
        Node source = old.start(ledger, "seeds=orders:7400");
        await("the old pod is ready", source::isReady);
        source.ask(Command.FILL, values);
        Node copy = fresh.start(ledger, "seeds=orders:7400");
        // The rest of the copy takes over 40 s, and the old pod looks the name up within 30 s.
        await("the copy has begun", () -> copy.number(Command.BYTES_IN) > 1_500_000);
        network.name("orders", old.address, fresh.address);
        await("the copy has ended", copy::isReady);
        assertEquals(0, copy.number(Command.DUPLICATE_LINKS), "links that were replaced");
        long bytes = copy.number(Command.BYTES_IN);
        assertTrue(bytes < 1100L * values, () -> bytes + " bytes have arrived\n" + network.logs());
        writeAndAudit(1, List.of(source, copy));
    }

    @Test
    void confirmedWrites_outlastAPartitionACutInOneDirectionAndAKill() throws Exception {
        List<Host> hosts = List.of(network.host("eu"), network.host("us"), network.host("asia"));
        String[] settings = {"storage=data", "seeds=" + hosts.get(0).seed()};
        List<Node> nodes = new ArrayList<>();
        for (Host host : hosts) {
            host.limit("256kbit");
            nodes.add(host.start(ledger, settings));
        }
        awaitMesh(nodes);
        nodes.forEach(node -> node.ask(Command.WRITE, 1));
        awaitConfirmations(nodes);

        Host asia = hosts.get(2);
        asia.unplug();
        await("asia is dead", () -> nodes.get(1).words(Command.DEAD).contains("asia"));
        await("asia has no link", () -> nodes.get(2).words(Command.PEERS).isEmpty());
        awaitConfirmations(nodes.subList(0, 2));
        asia.plugIn();
        awaitMesh(nodes);

        asia.firewall("ip saddr " + hosts.get(1).address + " drop");
        await("asia has lost us", () -> !nodes.get(2).words(Command.PEERS).contains("us"));
        awaitConfirmations(nodes);
        asia.firewall();

        nodes.remove(2).kill();
        awaitConfirmations(nodes);
        nodes.add(asia.start(ledger, settings));
        awaitMesh(nodes);
        nodes.get(2).ask(Command.WRITE, 2);
        audit(nodes);
    }

    private void awaitMesh(List<Node> nodes) throws InterruptedException {
        for (Node node : nodes) {
            Set<String> others = nodes.stream()
                    .filter(other -> other != node)
                    .map(other -> other.host.name)
                    .collect(Collectors.toSet());
            await(
                    node.host.name + " is ready, and linked with " + others,
                    () -> node.isReady() && node.words(Command.PEERS).containsAll(others));
        }
    }

    /** Waits until five further writes of each node are confirmed. */
    private void awaitConfirmations(List<Node> writers) throws InterruptedException {
        List<Integer> before = writers.stream().map(ledger::confirmedOf).toList();
        for (int index = 0; index < writers.size(); index++) {
            Node writer = writers.get(index);
            int enough = before.get(index) + 5;
            await("writes of " + writer.host.name + " are confirmed", () -> ledger.confirmedOf(writer) >= enough);
        }
    }

    private void writeAndAudit(int peers, List<Node> nodes) throws InterruptedException {
        nodes.forEach(node -> node.ask(Command.WRITE, peers));
        audit(nodes);
    }

    private void audit(List<Node> nodes) throws InterruptedException {
        awaitConfirmations(nodes);
        nodes.forEach(node -> node.ask(Command.STOP_WRITING));
        await(
                () -> "each write is at each node once: " + ledger.differences(nodes),
                () -> ledger.differences(nodes).isEmpty());
        System.out.println("hosts: " + nodes.size() + " nodes have all " + ledger.size() + " confirmed writes");
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        await(() -> what, condition);
    }

    /* The state is in other processes and their logs, so it has to be polled. */
    private void await(Supplier<String> what, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - start < PATIENCE_NANOS,
                    () -> "waited for two minutes until " + what.get() + "\n" + network.logs());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }
}
