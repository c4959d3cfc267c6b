// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.examples.Main;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code crdt node} in a pseudo-terminal, which the program {@code script} provides, beside a peer. */
@Tag("slow")
@Timeout(600)
@EnabledOnOs(OS.LINUX)
final class TerminalTest {

    @TempDir
    Path folder;

    private final Replica replica = Replica.builder("peer").open();
    private final GossipNode peer =
            GossipNode.builder(replica).listen("127.0.0.1", 0).start();
    private Path screen;
    private Process shell;
    private int seen;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "the terminal is NOT tested without script");
        ProcessBuilder java = Jvm.of(Main.class)
                .process(
                        "node",
                        "--name",
                        "typist",
                        "--listen",
                        "127.0.0.1:0",
                        "--seeds",
                        peer.address().toString());
        String command = java.command().stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "stty cols 200 rows 50; exec ", ""));
        screen = folder.resolve("screen");
        java.command("/usr/bin/script", "--quiet", "--return", "--command", command, "/dev/null");
        java.environment().put("TERM", "xterm");
        java.environment().put("SHELL", "/bin/sh");
        shell = java.redirectErrorStream(true).redirectOutput(screen.toFile()).start();
        expect("crdt> ");
        Await.until("the shell has joined", () -> peer.awaitPeers(1, Duration.ofSeconds(1)));
    }

    @AfterEach
    void stop() {
        if (shell != null) {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        peer.close();
        replica.close();
    }

    private void type(String keys) throws IOException {
        shell.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        shell.getOutputStream().flush();
    }

    private void paste(String lines) throws IOException {
        type("\033[200~" + lines + "\033[201~\r");
    }

    /** Waits for output after what was expected before. */
    private void expect(String text) {
        Await.until("the terminal shows " + text, () -> {
            int index = Files.readString(screen, StandardCharsets.ISO_8859_1).indexOf(text, seen);
            seen = index < 0 ? seen : index + text.length();
            return index >= 0;
        });
    }

    @Test
    void pastedLines_areCommands_controlCEndsAWait_andQuitLeaves() throws Exception {
        paste("set s add one\rset s add two\rstats\rawait stock 999");
        expect("divergences");
        Await.until("the peer has both elements", () -> replica.set("s").size() == 2);
        assertEquals(Set.of("one", "two"), replica.set("s").snapshot());

        type("\003");
        expect("crdt> ");
        type("quit\r");
        assertEquals(0, shell.waitFor());
        Await.until(
                "the peer knows that the shell has left",
                () -> peer.members().stream()
                        .anyMatch(member -> Shell.line(member).matches("typist +LEFT .*")));
    }

    @Test
    @Tag("long")
    void lineThatIsBeingTyped_isDrawnAgainBelowTheLog() throws Exception {
        type("get unfinished");
        expect("unfinished");
        String address = peer.members().stream()
                .filter(member -> member.name().equals("typist"))
                .findFirst()
                .orElseThrow()
                .address()
                .toString();
        try (Replica stranger = Replica.builder("stranger").open();
                GossipNode _ = GossipNode.builder(stranger)
                        .cluster("another")
                        .listen("127.0.0.1", 0)
                        .seeds(address)
                        .start()) {
            expect(" WARNING ");
            expect("crdt> get unfinished");
        }
    }
}
