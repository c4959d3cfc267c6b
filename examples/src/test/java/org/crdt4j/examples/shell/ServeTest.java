// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.Main;
import org.crdt4j.examples.snippets.Service;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.net.node.NodeListener;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Processes without any input, as started by a service manager or a container. */
@Timeout(600)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "there a process is ended without being asked")
@Tag("long")
final class ServeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    @Test
    void node_runsUntilItIsToldToEnd_andLeaves() throws Exception {
        runsAndLeaves(Main.class, "node", "--name", "eu", "--serve", "--seeds");
    }

    @Test
    void inspector_runsUntilItIsToldToEnd_andLeaves() throws Exception {
        runsAndLeaves(Main.class, "inspect", "--port", "0", "--name", "eu", "--serve", "--seeds");
    }

    @Test
    void processOfTheDocumentation_doesSoToo() throws Exception {
        runsAndLeaves(Service.class);
    }

    private void runsAndLeaves(Class<?> main, String... arguments) throws Exception {
        CompletableFuture<MemberState> end = new CompletableFuture<>();
        NodeListener watcher = new NodeListener() {
            @Override
            public void memberChanged(MemberStatus member) {
                if (!member.state().isPresent()) {
                    end.complete(member.state());
                }
            }
        };
        try (Replica replica = Replica.builder("us").open();
                GossipNode node = GossipNode.builder(replica).listener(watcher).start()) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    main.getName()));
            command.addAll(List.of(arguments));
            command.add(node.address().toString());
            Process process = new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader output = process.inputReader()) {
                String line = output.readLine();
                while (!line.contains("listens on") && !line.contains("http://")) {
                    line = output.readLine();
                }
                assertTrue(node.awaitPeers(1, TIMEOUT));
                process.destroy();
                assertEquals(MemberState.LEFT, end.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
                assertTrue(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
