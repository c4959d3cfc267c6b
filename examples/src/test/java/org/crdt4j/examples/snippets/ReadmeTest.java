// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The example of README.md, and the first steps with a replica. */
final class ReadmeTest {

    @Test
    @Tag("slow")
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void example_runsWithOnlyTheCore() throws Exception {
        var core = Replica.class.getProtectionDomain().getCodeSource().getLocation();
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        Path.of(core.toURI()).toString(),
                        "tutorial/Votes.java")
                .redirectErrorStream(true)
                .start();
        try (var output = process.inputReader()) {
            assertEquals(List.of("Task[id=t1, title=Fix the roof, done=true, votes=2]"), output.readAllLines());
        }
        assertEquals(0, process.waitFor());
    }

    @Test
    void conflict() throws Throwable {
        assertEquals(List.of("[milk] [milk]"), Printed.by(() -> Cart.main(new String[0])));
    }

    @Test
    void document() throws Throwable {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            assertEquals(List.of("Task[title=Chimney, done=true]"), Printed.by(() -> showDocument(dublin, madrid)));
        }
    }

    private static void showDocument(Replica dublin, Replica madrid) {
        record Task(String title, boolean done) {}

        dublin.document("task").write(new Task("Roof", false));
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);

        dublin.document("task").updateOrCreate(Task.class, it -> new Task("Chimney", it.done())); // at the same time
        madrid.document("task").updateOrCreate(Task.class, it -> new Task(it.title(), true));
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);

        System.out.println(dublin.document("task").read(Task.class)); // Task[title=Chimney, done=true]
    }

    @Test
    void listen() throws Throwable {
        assertEquals(
                List.of("at first []", "SetChange[added=[new], removed=[]]", "SetChange[added=[], removed=[new]]"),
                Printed.by(() -> showListen(Replica.builder("eu").open())));
    }

    private static void showListen(Replica replica) {
        ReplicatedSet<String> tags = replica.set("tags");
        tags.onChange(
                now -> System.out.println("at first " + now), // at first []
                change -> System.out.println(change.change()));
        tags.add("new"); // SetChange[added=[new], removed=[]]
        tags.remove("new"); // SetChange[added=[], removed=[new]]
    }

    @Test
    void together() throws Throwable {
        assertEquals(
                List.of("-1", "[o-17]"),
                Printed.by(() -> showTogether(Replica.builder("eu").open())));
    }

    @Test
    void readToken() throws InterruptedException {
        Replica eu = Replica.builder("eu").open();
        Replica us = Replica.builder("us").open();
        eu.onPush(us::receive);
        // snippet: read-token
        eu.<String>set("orders").add("o-17");
        String token = eu.readToken().toText(); // to the client, in a header or a cookie

        boolean seen = us.await(ReadToken.parse(token), Duration.ofSeconds(1)); // its next request, at another service
        // end
        assertTrue(seen);
        assertTrue(us.set("orders").contains("o-17"));
    }

    private static void showTogether(Replica replica) {
        replica.update(tx -> {
            tx.counter("stock").decrement();
            tx.<String>set("orders").add("o-17");
        });
        System.out.println(replica.counter("stock").value()); // -1
        System.out.println(replica.set("orders").snapshot()); // [o-17]
    }
}
