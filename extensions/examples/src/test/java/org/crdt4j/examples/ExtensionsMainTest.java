// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive of the extensions runs what that of the library only lists, and all other commands too. */
final class ExtensionsMainTest {

    private static String output(int exitCode, String... arguments) {
        var bytes = new ByteArrayOutputStream();
        var stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertEquals(exitCode, ExtensionsMain.run(List.of(arguments), stream, stream));
        return bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "export", "node"})
    void helpOnACommand_explainsEachOfItsOptions(String command) {
        MainTest.assertExplainsItsOptions(command, output(0, command, "--help"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "import", "export", "demo editor", "demo offline", "demo services", "demo sql"})
    void command_readsItsOwnOptions(String command) {
        String complaint = output(2, (command + " --no-such-option").split(" "));
        assertFalse(complaint.contains("needs the extensions"), complaint);
    }

    @Test
    void demos_areThoseThatTheLibraryLists() {
        assertEquals(Set.copyOf(RunCommand.OF_EXTENSIONS), ExtensionsMain.DEMOS.keySet());
        assertTrue(output(0, "demo", "editor", "--help").startsWith("usage: crdt demo"));
        assertTrue(output(2).startsWith("usage: crdt COMMAND"));
    }
}
