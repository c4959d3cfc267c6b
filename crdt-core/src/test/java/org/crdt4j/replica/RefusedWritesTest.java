// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.testing.SmallValues.TOO_LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.released.AnyReplica;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.released.ReplicaProgram;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.RefusalNotice;
import org.crdt4j.testing.SmallValues;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writer learns that a peer refuses its changes, whichever way they travel. */
class RefusedWritesTest {

    private final Replica server = Replica.builder("server")
            .id(ReplicaId.of(1))
            .codec(SmallValues.CODEC)
            .open();
    private final Replica client =
            SmallMessages.of(Replica.builder("client")).id(ReplicaId.of(2)).open();
    private final List<Refusal> told = new ArrayList<>();

    @BeforeEach
    void listen() {
        client.onRefusedByPeer(told::add);
    }

    private void exchange() {
        Talk.deliver(client, server, client.digest());
    }

    private void assertToldOfTheLimit(String object) {
        assertEquals(
                List.of(object), told.stream().map(Refusal::object).distinct().toList());
        LimitExceededException reason =
                assertInstanceOf(LimitExceededException.class, told.get(0).reason());
        assertTrue(reason.getMessage().contains("maxValueBytes = 200"), reason::getMessage);
        assertTrue(
                reason.getMessage().startsWith("replica 1 refuses this replica's changes of '" + object + "'"),
                reason::getMessage);
        assertEquals(Map.of("RefusedByPeer", (long) told.size()), client.stats().refused());
    }

    @Test
    void exchange_tellsTheWriter_onceForEachChange() {
        client.register("title").assign(TOO_LONG);
        exchange();
        assertToldOfTheLimit("title");
        exchange();
        assertEquals(1, told.size());
        client.register("title").assign(TOO_LONG + "again");
        exchange();
        assertEquals(2, told.size());
    }

    @Test
    void deltasInBothDirections_tellTheWriter_untilTheChangeIsAccepted() {
        client.register("title").assign(TOO_LONG);
        client.counter("sold").increment();
        Talk.exchange(client, server);
        assertToldOfTheLimit("title");

        client.register("title").assign("hello");
        Talk.exchange(client, server);
        assertEquals(Optional.of("hello"), server.register("title").value());
        assertTrue(server.deltasSince(client.version()).stream()
                .allMatch(message -> RefusalNotice.in(Talk.decode(message)) == null));
    }

    @Test
    void refusedPush_isReportedWithTheNextDeltas() {
        byte[] push = Talk.push(
                client,
                replica -> replica.update(tx -> {
                    tx.register("title").assign(TOO_LONG);
                    tx.counter("sold").increment();
                }));
        assertThrows(LimitExceededException.class, () -> server.receive(push));
        server.deltasSince(client.version()).forEach(client::receive);
        assertToldOfTheLimit("title");
    }

    @Test
    void files_tellImporterAndWriter_alsoOfAnObjectInPieces(@TempDir Path directory) {
        for (int key = 0; key < 50; key++) {
            client.map("prices").put(key, TOO_LONG);
        }
        Path file = directory.resolve("export");
        client.exportTo(file);
        assertEquals(
                List.of("prices"),
                server.importFrom(file).stream().map(Refusal::object).toList());
        server.exportTo(file);
        assertEquals(List.of(), client.importFrom(file));
        assertToldOfTheLimit("prices");
    }

    @Test
    void otherWriters_areNeitherToldNorDelayed() {
        client.register("title").assign(TOO_LONG);
        Replica right = Replica.builder("right").open();
        for (int round = 1; round <= 40; round++) {
            exchange();
            right.counter("sold").increment();
            Talk.deliver(right, server, right.digest());
            assertEquals(round, server.counter("sold").value());
        }
        server.deltasSince(VersionVector.empty()).forEach(right::receive);
        assertEquals(Map.of(), right.stats().refused());
    }

    @Test
    void reasonOfAPeer_isShortAndPrintable() {
        client.receive(Talk.encode(new RefusalNotice(
                        server.id(),
                        "title",
                        VersionVector.of(client.id(), 1),
                        RefusalNotice.Kind.CORRUPT,
                        "one\nline\u001b" + "x".repeat(10_000))
                .toMessage()));
        String message = assertInstanceOf(
                        CorruptDataException.class, told.get(0).reason())
                .getMessage();
        assertTrue(message.length() < 700 && message.contains("one line"), message);
        assertFalse(message.chars().anyMatch(Character::isISOControl));
    }

    @Test
    void malformedNotice_isRefused() {
        Message.Range intact = ((Message.RangePull) Talk.decode(notice())).range();
        for (String text : List.of("", "1=1", "x\n2=1\nwhy\ntitle", "\n2=1\nwhy\ntitle", "1=1\nx\nwhy\ntitle")) {
            byte[] message = Talk.encode(
                    new Message.RangePull(new Message.Range(intact.answer(), text, "", VersionVector.empty())));
            assertThrows(CorruptDataException.class, () -> client.receive(message), text);
        }
        assertEquals(List.of(), told);
    }

    private byte[] notice() {
        client.register("title").assign(TOO_LONG);
        return Talk.replies(server, client.deltasSince(server.version()).get(0)).get(0);
    }

    @Test
    @Tag("slow")
    void releasedReplica_ignoresANotice() {
        AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        old.open(2);
        old.increment("sold", 1);
        String version = old.version();
        assertEquals(List.of(), old.receive(notice()));
        assertEquals(version, old.version());
    }
}
