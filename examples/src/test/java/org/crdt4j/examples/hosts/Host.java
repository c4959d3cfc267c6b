// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A machine of a {@link Network}, with an IPv4 and an IPv6 address, a firewall, and its own answers for host names. */
final class Host {
    final String name;
    final String address;

    /** In the form in which the JDK prints it. */
    final String address6;

    private final Namespace namespace;
    private final Namespace bridge;
    private final String port;
    private final Path directory;
    private final Map<String, List<String>> names = new LinkedHashMap<>();
    private final List<Node> nodes = new ArrayList<>();

    Host(String name, int number, Namespace namespace, Namespace bridge, Path parent) throws IOException {
        this.name = name;
        this.namespace = namespace;
        this.bridge = bridge;
        address = "10.74.0." + number;
        address6 = "fd74:0:0:0:0:0:0:" + number;
        port = "port" + number;
        directory = Files.createDirectory(parent.resolve(name));
        bridge.run("ip link add name " + port + " type veth peer name eth0 netns " + namespace.id() + "\n"
                + "ip link set " + port + " master lan up");
        // With segmentation offload, packets would be larger than the burst of a limited link.
        namespace.run("ip link set lo up\n"
                + "ip address add " + address + "/24 dev eth0\n"
                + "ip address add " + address6 + "/64 dev eth0 nodad\n"
                + "ip link set eth0 gso_max_segs 1 up");
        resolve("localhost", "127.0.0.1");
    }

    /** Returns the address of a node on this host, as a seed. */
    String seed() {
        return address + ":" + NodeProgram.PORT;
    }

    /** Lets a name lead to these addresses at this host. */
    void resolve(String hostName, String... addresses) throws IOException {
        names.put(hostName, List.of(addresses));
        List<String> lines = new ArrayList<>();
        names.forEach((known, all) -> all.forEach(each -> lines.add(each + " " + known)));
        Files.move(
                Files.write(directory.resolve("next"), lines),
                directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Replaces the rules for incoming packets, in the syntax of nftables; without rules, all packets pass. */
    void firewall(String... rules) {
        nftables("table inet firewall {\nchain incoming {\ntype filter hook input priority 0\niif lo accept\n"
                + String.join("\n", rules) + "\n}\n}");
    }

    /** Makes this host a load balancer that takes the targets in turn, and shows its own address as the source. */
    void balance(List<Host> targets) {
        String turns = IntStream.range(0, targets.size())
                .mapToObj(turn -> turn + " : " + targets.get(turn).address)
                .collect(Collectors.joining(", "));
        namespace.run(
                "cd /proc/sys/net/ipv4; echo 1 >ip_forward; echo 0 >conf/all/send_redirects; echo 0 >conf/eth0/send_redirects");
        nftables("table ip balancer {\nchain incoming {\ntype nat hook prerouting priority -100\n"
                + "tcp dport " + NodeProgram.PORT + " dnat to numgen inc mod " + targets.size() + " map { " + turns
                + " }\n}\n"
                + "chain outgoing {\ntype nat hook postrouting priority 100\nmasquerade\n}\n}");
    }

    private void nftables(String rules) {
        namespace.run("nft -f - <<'END'\nflush ruleset\n" + rules + "\nEND");
    }

    /** Pulls the cable, which neither end of a connection notices. */
    void unplug() {
        bridge.run("ip link set " + port + " nomaster");
    }

    void plugIn() {
        bridge.run("ip link set " + port + " master lan");
    }

    /** Limits the bandwidth towards this host to a rate such as {@code 1mbit}. */
    void limit(String rate) {
        bridge.run("tc qdisc replace dev " + port + " root tbf rate " + rate + " burst 8k latency 500ms");
    }

    /** Starts a node with the settings of {@link NodeProgram}. It has the name of this host. */
    Node start(Ledger ledger, String... settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("name=" + name, "run=" + nodes.size()));
        arguments.addAll(List.of(settings));
        return start(ledger, NodeProgram.class, arguments);
    }

    /** Starts a program that answers each line of its input with one line. The secret of the cluster is in its environment. */
    Node start(Ledger ledger, Class<?> main, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                "-Dsun.net.inetaddr.ttl=0",
                "-Djava.util.logging.SimpleFormatter.format=%1$tT %5$s%6$s%n",
                "-cp",
                classPath(),
                main.getName()));
        command.addAll(arguments);
        Path log = directory.resolve(nodes.size() + ".log");
        ProcessBuilder program =
                new ProcessBuilder(command).directory(directory.toFile()).redirectError(log.toFile());
        program.environment().put(NodeProgram.SECRET, "known to all hosts of this test");
        Node node = new Node(this, namespace.start(program), log, ledger);
        nodes.add(node);
        return node;
    }

    private static String classPath() {
        String jars = System.getProperty("crdt4j.jars", "");
        List<String> entries = new ArrayList<>();
        for (String jar : jars.isEmpty() ? List.<String>of() : List.of("crdt-core.jar", "crdt-net.jar")) {
            File file = new File(jars, jar).getAbsoluteFile();
            if (!file.isFile()) {
                throw new IllegalArgumentException("crdt4j.jars has to name a folder with " + file);
            }
            entries.add(file.toString());
        }
        entries.add(System.getProperty("java.class.path"));
        return String.join(File.pathSeparator, entries);
    }

    List<Node> nodes() {
        return List.copyOf(nodes);
    }
}
