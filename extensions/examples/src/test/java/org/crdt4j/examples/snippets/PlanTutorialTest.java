// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of extensions/docs/devices/tutorial.md in their order, and compares the output with that on the page. */
@Tag("slow")
@Timeout(600)
final class PlanTutorialTest {

    private static final Pattern COMMAND =
            Pattern.compile("\\$ mvn -q compile exec:java -Dapp=(\\w+) -Dexec.args=\"(.*)\"\n([^$`]*)");

    @AfterEach
    void clearProperties() {
        System.clearProperty("data");
        System.clearProperty("server");
    }

    @Test
    void commands_printWhatThePageShows(@TempDir Path data) throws Throwable {
        String page = Files.readString(Path.of("../docs/devices/tutorial.md"));
        var commands = COMMAND.matcher(page).results().toList();
        assertEquals(10, commands.size());
        System.setProperty("data", data.toString());
        try (Spaces spaces = PlanServer.open();
                SocketServer server = PlanServer.serve(spaces, 0);
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            for (var command : commands) {
                List<String> shown = command.group(3).lines().toList();
                int port = shown.get(0).endsWith("NO_NETWORK") ? notListening.getLocalPort() : server.port();
                System.setProperty("server", "ws://127.0.0.1:" + port + "/spaces");
                String[] arguments = command.group(2).split(" ", -1);
                Consumer<String[]> app = command.group(1).equals("PlanApp") ? PlanApp::main : PlanAppTwo::main;
                assertEquals(shown, Printed.by(() -> app.accept(arguments)), command.group());
            }
        }
    }

    @Test
    void show_writesNothing(@TempDir Path data) throws Throwable {
        System.setProperty("data", data.toString());
        try (Spaces spaces = PlanServer.open();
                SocketServer server = PlanServer.serve(spaces, 0)) {
            System.setProperty("server", "ws://127.0.0.1:" + server.port() + "/spaces");
            assertEquals(List.of("stored at the server"), Printed.by(() -> PlanApp.main(new String[] {"bob", "show"})));
            assertFalse(spaces.space("house").document("plan").exists());
        }
    }
}
