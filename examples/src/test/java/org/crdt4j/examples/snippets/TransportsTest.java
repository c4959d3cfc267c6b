// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.crdt4j.examples.snippets.programs.OwnTransport.answer;
import static org.crdt4j.examples.snippets.programs.OwnTransport.exchange;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.testing.SmallValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of docs/operate/transport.md. */
class TransportsTest {

    /** Sends local changes to a topic, and takes those of others from it. */
    static Subscription broadcast(Replica replica, Consumer<byte[]> publish) {
        return replica.onPush(publish);
    }

    /** Takes a message from the topic; returns whether an earlier one is missing, which an exchange brings. */
    static boolean take(Replica replica, byte[] message) {
        Reaction reaction = replica.receive(message);
        return reaction.lacks();
    }

    @Test
    void exchange_makesBothEqual() {
        try (Replica client = Replica.builder("client").open();
                Replica server = Replica.builder("server").open()) {
            client.set("tags").add("a");
            server.set("tags").add("b");
            exchange(client, message -> answer(server, message));
            assertEquals(client.set("tags").snapshot(), server.set("tags").snapshot());
            assertEquals(client.version(), server.version());
        }
    }

    @Test
    void refusedChange_isReportedToItsWriter() throws Throwable {
        try (Replica client = Replica.builder("client").open();
                Replica server =
                        Replica.builder("server").codec(SmallValues.CODEC).open()) {
            client.onRefusedByPeer(refusal -> System.out.println("not saved: " + refusal.object()));
            client.register("title").assign(SmallValues.TOO_LONG);
            assertEquals(
                    List.of("not saved: title"),
                    Printed.by(() -> exchange(client, message -> answer(server, message))));
        }
    }

    @Test
    void topic_bringsChanges_andSaysWhatIsMissing() {
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open()) {
            Deque<byte[]> topic = new ArrayDeque<>();
            Subscription published = broadcast(eu, topic::add);
            eu.counter("sold").increment();
            eu.counter("sold").increment();
            published.close();
            topic.remove(); // lost
            assertEquals(true, take(us, topic.remove()));
            exchange(us, message -> answer(eu, message));
            assertEquals(2, us.counter("sold").value());
        }
    }

    @Test
    void file_bringsWhatAnotherReplicaLacks(@TempDir Path directory) throws IOException {
        try (Replica office = Replica.builder("office").open();
                Replica ship = Replica.builder("ship").open()) {
            office.set("charts").add("north");
            VersionVector seen = ship.version(); // as text: seen.toText(), VersionVector.parse(text)
            int number = 0;
            for (byte[] message : office.deltasSince(seen)) {
                Files.write(directory.resolve("part-" + number++), message);
            }
            for (int part = 0; part < number; part++) {
                ship.receive(Files.readAllBytes(directory.resolve("part-" + part)));
            }
            assertEquals(office.set("charts").snapshot(), ship.set("charts").snapshot());
        }
    }
}
