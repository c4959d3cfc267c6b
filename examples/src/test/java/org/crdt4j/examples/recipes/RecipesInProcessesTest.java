// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.crdt4j.examples.process.ChildProcess;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs all six recipes on three real processes with default timers, through a kill and a rolling deployment. */
@Tag("long")
@Tag("scale-3")
final class RecipesInProcessesTest {

    private static final Duration WAIT = Duration.ofMinutes(3);

    private final String cluster = "recipes-" + ProcessHandle.current().pid();
    private final long startOfTest = System.currentTimeMillis();
    private final List<ChildProcess> started = new ArrayList<>();
    private final Map<String, ChildProcess> pods = new TreeMap<>();
    private final Map<String, String> addresses = new TreeMap<>();
    private int passed;

    @TempDir
    Path directory;

    @AfterEach
    void killProcesses() {
        started.forEach(ChildProcess::kill);
    }

    @Test
    void allJobs_areRightAfterAKillAndADeployment() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            start(name);
        }
        tell("a", "connect ann", "set theme dark", "score e1 ann 5");
        tell("b", "connect bob", "score e2 bob 7");
        tell("c", "connect ann", "connect cem", "revoke t1", "score e1 ann 5");
        request("a", "b", "c");
        expectEverywhere("[ann, bob, cem]", "[bob=7, ann=5]");

        pods.remove("c").kill();
        addresses.remove("c");
        expectEverywhere("[ann, bob]", "[bob=7, ann=5]");
        // Reads leave out an ended lease at once, and listeners hear of it at the next tick of the node.
        Await.until("b hears more of cem", () -> !ask("b", "heard cem").equals("[+cem]"));
        assertEquals("[+ann]", ask("b", "heard ann"));
        assertEquals("[+cem, -cem]", ask("b", "heard cem"));

        start("c"); // under its old name, at a new address
        tell("c", "connect ann", "score e1 ann 5", "score e3 ann 4");
        expectEverywhere("[ann, bob]", "[ann=9, bob=7]");

        for (String old : List.of("a", "b", "c")) {
            String fresh = old + "2";
            start(fresh);
            tell(fresh, old.equals("b") ? "connect bob" : "connect ann", "score e2 bob 7");
            stop(old);
            request(fresh);
            expectEverywhere("[ann, bob]", "[ann=9, bob=7]");
        }
        assertEquals("[+ann]", ask("a2", "heard ann"));
        assertEquals("[+bob]", ask("a2", "heard bob"));
        IntStream.range(0, 6).forEach(round -> request("a2", "b2", "c2"));
        assertEquals(AllJobsProcess.LIMIT, passed);
        for (String pod : pods.keySet()) {
            String log = Files.readString(log(pod, started.indexOf(pods.get(pod))));
            assertFalse(log.contains("Exception"), log);
        }
    }

    /* The first answers of a new process show that it serves nothing before it has the data. */
    private void start(String name) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(name, cluster, String.valueOf(startOfTest)));
        arguments.addAll(addresses.values());
        List<String> flags = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        ChildProcess process =
                ChildProcess.start(name, flags, AllJobsProcess.class, arguments, log(name, started.size()));
        started.add(process);
        pods.put(name, process);
        addresses.put(name, process.receive(WAIT));
        if (started.size() > 3) {
            assertEquals("dark", ask(name, "flag theme"));
            assertEquals("true", ask(name, "revoked t1"));
        }
    }

    private void stop(String name) throws IOException {
        ChildProcess process = pods.remove(name);
        addresses.remove(name);
        process.send("exit");
        IOException end = assertThrows(IOException.class, () -> process.receive(WAIT));
        assertTrue(end.getMessage().contains("has ended"), end::getMessage);
    }

    private Path log(String name, int number) {
        return directory.resolve(name + "-" + number + ".log");
    }

    private void request(String... names) {
        for (String pod : names) {
            assertEquals(String.valueOf(passed < AllJobsProcess.LIMIT), ask(pod, "allow client"));
            passed = Math.min(AllJobsProcess.LIMIT, passed + 1);
        }
    }

    private void expectEverywhere(String online, String top) {
        for (String pod : pods.keySet()) {
            Await.until(pod + " shows " + online, () -> ask(pod, "online").equals(online));
            Await.until(pod + " shows " + addresses, () -> ask(pod, "instances").equals(addresses.toString()));
            Await.until(pod + " shows " + top, () -> ask(pod, "top").equals(top));
            assertEquals("dark", ask(pod, "flag theme"));
            assertEquals("true", ask(pod, "revoked t1"));
            assertEquals("false", ask(pod, "revoked t2"));
        }
    }

    private void tell(String pod, String... commands) {
        for (String command : commands) {
            assertEquals("done", ask(pod, command));
        }
    }

    private String ask(String pod, String command) {
        try {
            pods.get(pod).send(command);
            return pods.get(pod).receive(WAIT);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
