// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpReplica;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Each reader gets the value that was written, or the write is refused. */
final class ReadAsWrittenTest {

    record Escaped(String text) implements Comparable<Escaped> {
        Escaped {
            text = text.replace("&", "&amp;");
        }

        @Override
        public int compareTo(Escaped other) {
            return text.compareTo(other.text);
        }
    }

    record Post(Optional<Escaped> title) {}

    record Growing(List<String> steps) {
        Growing {
            steps.add("created");
        }
    }

    record Tidy(UUID id, String name, List<String> tags) {
        Tidy {
            id = id == null ? UUID.randomUUID() : id;
            name = name.strip();
            tags = List.copyOf(tags);
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // its accessor clones the array
    record Card(String number, byte[] scan) {
        @Override
        public String number() {
            return "****" + number.substring(4);
        }

        @Override
        public byte[] scan() {
            return scan.clone();
        }
    }

    record Ranking(SortedSet<Integer> points) {}

    record Route(String from, String to) {}

    record Picture(String name, ByteBuffer pixels) {}

    /** A key whose {@code equals} leaves out a stored field. */
    public static final class Seat {
        int number;
        String note = "";

        @Override
        public boolean equals(Object object) {
            return object instanceof Seat other && number == other.number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    record Hall(@MergeAs(Kind.REGISTER) Map<Seat, String> guests) {}

    private static final class Later {
        record Route(String to, String from) {}
    }

    private final Codec codec = Codec.builder()
            .register(Escaped.class, 100)
            .register(Post.class, 101)
            .register(Growing.class, 102)
            .register(Tidy.class, 103)
            .register(Card.class, 104)
            .register(Ranking.class, 105)
            .register(Route.class, 106)
            .register(Seat.class, 108)
            .register(
                    ByteBuffer.class, 107, (ByteBuffer buffer) -> buffer.array().clone(), ByteBuffer::wrap)
            .build();
    private final Replica ann = Replica.builder("ann").codec(codec).open();
    private final Replica bob = Replica.builder("bob").codec(codec).open();

    private void exchange() {
        ann.deltasSince(bob.version()).forEach(bob::receive);
        bob.deltasSince(ann.version()).forEach(ann::receive);
    }

    @Test
    void constructorThatChangesItsOutput_isRefusedByEachWrite() {
        Escaped text = new Escaped("salt & pepper");
        List<Executable> writes = List.of(
                () -> ann.map("map").put("a", text),
                () -> ann.map("map").put(text, "a"),
                () -> ann.map("map").put("a", List.of(new Post(Optional.of(text)))),
                () -> ann.map("map").put("a", new Growing(new ArrayList<>())),
                () -> ann.set("set").add(text),
                () -> ann.document("record").write(text),
                () -> ann.list("list").add(text),
                () -> ann.update(tx -> tx.register("register").assign(text)),
                () -> ann.<Escaped>maxRegister("max").assign(text),
                () -> ann.confirmationSet("confirmed").confirm(text),
                () -> ann.mapOf("lists", Sequence.type()).update("a", list -> list.add(text)),
                () -> ann.operations("value", OpLastWriterWinsRegister.type()).update(it -> it.assign(text)),
                () -> ann.operations("counts", OpCounterMap.type()).update(it -> it.increment(text)),
                () -> ann.operations("tree", MovableTree.type()).update(it -> it.addTop("a", text)));
        for (int index = 0; index < writes.size(); index++) {
            String message = assertThrows(IllegalArgumentException.class, writes.get(index), "write " + index)
                    .getMessage();
            assertTrue(message.contains("static factory method"), message);
        }
        assertEquals(Set.of(), Set.copyOf(ann.names()));
    }

    @Test
    void constructorThatChangesItsOutput_isRefusedWhenAPlainObjectIsEncoded() {
        var map = new LastWriterWinsMap<String, Escaped>();
        var delta = map.put("a", new Escaped("&"));
        assertThrows(IllegalArgumentException.class, () -> codec.save(map));
        assertThrows(
                IllegalArgumentException.class, () -> codec.encode(LastWriterWinsMap.<String, Escaped>type(), delta));
    }

    @Test
    void constructorThatFillsInAndNormalises_isAccepted() {
        Tidy tidy = new Tidy(null, " tea ", new ArrayList<>(List.of("green")));
        ann.map("map").put("a", tidy);
        exchange();
        assertEquals(Optional.of(tidy), bob.map("map").get("a"));
    }

    @Test
    void accessorThatMasksOrClones_changesNothingThatIsStored() {
        Card card = new Card("12345678", new byte[] {7});
        ann.map("cards").put("a", card);
        ann.document("card").write(card);
        exchange();
        for (Card read : List.of(
                bob.<String, Card>map("cards").get("a").orElseThrow(),
                bob.document("card").read(Card.class))) {
            assertEquals("12345678", read.number);
            assertArrayEquals(new byte[] {7}, read.scan);
        }
    }

    @Test
    void buffer_isRefusedInADocument() {
        Picture picture = new Picture("cat", ByteBuffer.wrap(new byte[] {1}));
        String message = assertThrows(
                        IllegalArgumentException.class, () -> ann.document("a").write(picture))
                .getMessage();
        assertTrue(message.contains("byte[]"), message);
    }

    @Test
    void keyThatIsChangedInPlace_reachesThePeer() {
        ann.document("hall").write(new Hall(Map.of(new Seat(), "Eve")));
        ann.document("hall").updateIfPresent(Hall.class, hall -> {
            hall.guests().keySet().forEach(seat -> seat.note = "aisle");
            return hall;
        });
        exchange();
        Hall read = bob.document("hall").read(Hall.class);
        assertEquals("aisle", read.guests().keySet().iterator().next().note);
    }

    @Test
    void whatAConcurrentEditLeavesOfADeletedRecord_isInNoPlainForm() {
        ann.document("trip").write(new Route("Oslo", "Rome"));
        exchange();
        ann.document("trip").delete();
        bob.document("trip").updateIfPresent(Route.class, route -> new Route(route.from(), "Bern"));
        exchange();
        for (Replica replica : List.of(ann, bob)) {
            assertEquals(Map.of(), replica.document("trip").toMap());
            assertEquals(Map.of(), replica.plainValue("trip").orElse(Map.of()));
        }
    }

    @Test
    void comparatorThatWouldBeLost_isRefusedBySaveAndEncode() {
        SortedSet<Integer> points = new TreeSet<>(Comparator.reverseOrder());
        points.addAll(List.of(1, 2));
        var map = new LastWriterWinsMap<String, Ranking>();
        map.put("a", new Ranking(new TreeSet<>(List.of(1, 2))));
        assertEquals(map, codec.load(LastWriterWinsMap.<String, Ranking>type(), codec.save(map)));
        var delta = map.put("b", new Ranking(points));
        assertThrows(IllegalArgumentException.class, () -> codec.save(map));
        assertThrows(
                IllegalArgumentException.class, () -> codec.encode(LastWriterWinsMap.<String, Ranking>type(), delta));
    }

    @Test
    void encodedDeltaOrOperation_isRefusedByAClassWithSwappedComponents() {
        Codec later = Codec.builder().register(Later.Route.class, 106).build();
        Route route = new Route("Oslo", "Rome");
        var type = LastWriterWinsMap.<String, Route>type();
        var delta = new LastWriterWinsMap<String, Route>().put("a", route);
        byte[] bytes = codec.encode(type, delta);
        assertEquals(delta, codec.decode(type, bytes));
        assertThrows(IncompatibleTypeException.class, () -> later.mergeInto(new LastWriterWinsMap<>(), bytes));

        var sender = new OpReplica<>(OpLastWriterWinsRegister.type(), codec);
        byte[] operation = sender.encode(sender.update(it -> it.assign(route)));
        var receiver = new OpReplica<>(OpLastWriterWinsRegister.type(), later);
        assertThrows(IncompatibleTypeException.class, () -> receiver.receiveEncoded(operation));
    }

    @Test
    void restoredNode_findsItsParent_atAPeerOfACompactedTree() {
        var folders = ann.operations("folders", MovableTree.<String, String>type());
        folders.update(it -> it.addTop("work", "Work"));
        folders.update(it -> it.add("tax", "work", "Tax"));
        folders.update(it -> it.remove("tax"));
        ann.compact(List.of(ann.version()));
        exchange();
        var atPeer = bob.operations("folders", MovableTree.<String, String>type());
        atPeer.update(it -> it.restore("tax"));
        assertEquals(Optional.of("work"), atPeer.read(it -> it.parent("tax")));
    }

    @Test
    void cursorOfAHandle_followsItsUndoAndRedo() {
        var text = ann.text("text");
        text.append("one two three");
        text.endStep();
        var cursor = text.cursor(6);
        text.delete(4, 8);
        for (int round = 0; round < 3; round++) {
            text.undo();
            assertEquals(6, text.indexOf(cursor));
            text.redo();
            assertEquals(4, text.indexOf(cursor));
        }
    }
}
