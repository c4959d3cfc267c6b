// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Hosts on one bridge, which has a namespace of its own. No interface leads to the machine of the test, or beyond it. */
final class Network implements AutoCloseable {
    private final Path directory;
    private final List<Namespace> namespaces = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();

    Network(Path directory) {
        this.directory = directory;
    }

    /** Skips the test unless this machine has all that hosts need. */
    static void assumeAvailable() {
        try (Namespace trial = new Namespace()) {
            trial.run("""
                    ip link add name lan type bridge
                    ip link add name near type veth peer name far
                    ip address add fd00::1/64 dev near nodad
                    tc qdisc add dev near root tbf rate 1mbit burst 8k latency 1s
                    nft 'add table ip trial; add chain ip trial out { type nat hook postrouting priority 100; masquerade; }'
                    echo 1 >/proc/sys/net/ipv4/ip_forward""");
        } catch (IOException | UncheckedIOException e) {
            abort(
                    "Several hosts were NOT tested: that needs root on Linux, network namespaces, iproute2 and nftables.\n"
                            + e.getMessage());
        }
    }

    /** Adds a host, and connects it to the bridge. */
    Host host(String name) throws IOException {
        if (namespaces.isEmpty()) {
            namespace().run("ip link add name lan type bridge; ip link set lan up");
        }
        Host host = new Host(name, hosts.size() + 1, namespace(), namespaces.get(0), directory);
        hosts.add(host);
        return host;
    }

    private Namespace namespace() throws IOException {
        Namespace made = new Namespace();
        namespaces.add(made);
        return made;
    }

    /** Lets a name lead to these addresses at all present hosts. */
    void name(String name, String... addresses) throws IOException {
        for (Host host : hosts) {
            host.resolve(name, addresses);
        }
    }

    /** Returns the logs of all nodes that were started. */
    String logs() {
        StringBuilder logs = new StringBuilder();
        hosts.forEach(host -> host.nodes().forEach(node -> logs.append(node.log())));
        return logs.toString();
    }

    @Override
    public void close() {
        namespaces.forEach(Namespace::close);
    }
}
