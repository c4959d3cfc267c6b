// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the page on the checkout, in real processes. */
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ServiceProgramTest {

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void killAll() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void theEventsOfThePage_giveItsLetters() throws Exception {
        List<String> page = Files.readAllLines(Path.of("../../examples/checkout.md"));
        String events =
                page.stream().filter(line -> line.startsWith("{\"type\"")).collect(Collectors.joining("\n"));
        Process add = start("add");
        try (OutputStream input = add.getOutputStream()) {
            input.write(
                    ("no JSON\n" + events.replace("$now", Instant.now().toString())).getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(0, add.waitFor());

        Process node = start("run", "late=0s", "ahead=1s", "pause=1s");
        assertEquals(
                page.stream().filter(line -> line.startsWith("{\"key\"")).toList(),
                node.inputReader(StandardCharsets.UTF_8).lines().limit(2).toList());
        node.destroy();
        assertTrue(node.waitFor(2, TimeUnit.MINUTES));
        assertEquals(1, start("run", "directory=empty").waitFor());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lateness=1s",
                "late",
                "late=5",
                "keep=1m",
                "pause=0s",
                "port=x",
                "anew=yes",
                "copies=1",
                "nodes=eu,us"
            })
    void aWrongSetting_isRefusedByItsName(String setting) {
        Exception refusal =
                assertThrows(IllegalArgumentException.class, () -> new Arguments(List.of(setting)).settings(""));
        assertTrue(refusal.getMessage().contains(setting.split("=", 2)[0]), refusal.getMessage());
    }

    private Process start(String... arguments) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        return process;
    }
}
