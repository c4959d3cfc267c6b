// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.message.Message;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages of {@code deltasSince} and {@code messagesSince} describe the classes that occur in them. */
final class DescribedDeltasTest {
    record Price(int net, int tax) {}

    record Swapped(int tax, int net) {}

    record Label(String text) {}

    static final class Box {
        Object content = "";
    }

    private static final int ID = 20_000;
    private static final Price PRICE = new Price(100, 19);
    private static final Codec RIGHT = codec(Price.class);
    private static final Codec WRONG = codec(Swapped.class);

    private static Codec codec(Class<?> price) {
        return Codec.builder()
                .register(Label.class, 100)
                .register(Box.class, 101)
                .register(price, ID)
                .build();
    }

    private static Replica open(int id, Codec codec) {
        return Replica.builder("replica " + id)
                .id(ReplicaId.of(id))
                .codec(codec)
                .open();
    }

    private static Named<Consumer<Replica>> write(String name, Consumer<Replica> change) {
        return Named.of(name, change);
    }

    static List<Named<Consumer<Replica>>> writes() {
        Box box = new Box();
        box.content = PRICE;
        return List.of(
                write("value", it -> it.map("a").put("tea", PRICE)),
                write("key", it -> it.counterMap("a").increment(PRICE, 1)),
                write("list", it -> it.list("a").add(List.of(Map.of("tea", PRICE)))),
                write("plain class", it -> it.register("a").assign(box)),
                write(
                        "document",
                        it -> it.document("a")
                                .update(document -> document.at("prices").add(PRICE))),
                write("operation", it -> it.operations("a", OpAddWinsSet.type()).update(set -> set.add(PRICE))),
                write(
                        "transaction",
                        it -> it.update(objects -> {
                            objects.counter("sold").increment();
                            objects.register("a").assign(PRICE);
                        })),
                write(
                        "large object",
                        it -> it.set("a")
                                .addAll(IntStream.range(0, 3_000)
                                        .mapToObj(net -> List.of("x".repeat(500), new Price(net, 0)))
                                        .toList())));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void conflictingPeer_appliesNoValue_andOtherPeersApplyAll(Consumer<Replica> change) {
        for (Codec codec : List.of(RIGHT, RIGHT.compressed())) {
            Replica sender = open(1, codec);
            sender.counter("earlier").increment();
            List<byte[]> earlier = sender.deltasSince(VersionVector.empty());
            VersionVector seen = sender.version();
            change.accept(sender);
            List<byte[]> streamed = new ArrayList<>();
            sender.messagesSince(seen).forEachRemaining(streamed::add);

            for (List<byte[]> messages : List.of(sender.deltasSince(seen), streamed)) {
                Replica wrong = open(2, WRONG);
                Replica right = open(3, RIGHT);
                for (Replica receiver : List.of(wrong, right)) {
                    earlier.forEach(receiver::receive);
                    messages.forEach(receiver::receive);
                }
                assertEquals(Set.of("earlier"), wrong.names());
                assertEquals(seen, wrong.version());
                assertEquals(
                        Set.of("IncompatibleTypeException"),
                        wrong.stats().refused().keySet());
                assertEquals(sender.version(), right.version());
            }
        }
    }

    @Test
    void messagesWithoutAClass_areBare_andOthersDescribeOnlyTheirOwn() {
        Replica sender = open(1, RIGHT);
        sender.counter("sold").increment();
        assertFalse(Talk.decode(sender.deltasSince(VersionVector.empty()).get(0)) instanceof Message.Capabilities);

        sender.register("label").assign(new Label("tea"));
        Replica peer = open(2, WRONG);
        for (byte[] message : sender.deltasSince(peer.version())) {
            List<ClassLayout> described =
                    ((Message.Capabilities) Talk.decode(message)).profile().classes();
            assertEquals(
                    List.of("Label"), described.stream().map(ClassLayout::name).toList());
            assertFalse(peer.receive(message).replies().hasNext());
        }
        assertEquals(Optional.of(new Label("tea")), peer.register("label").value());
    }

    @Test
    void descriptionOfOtherClasses_doesNotEndAConflict() {
        Replica sender = open(1, RIGHT);
        Replica wrong = open(2, WRONG);
        sender.register("label").assign(new Label("tea"));
        wrong.receive(sender.parts().capabilities());
        sender.deltasSince(wrong.version()).forEach(wrong::receive);

        byte[] push = Talk.push(sender, it -> it.register("price").assign(PRICE));
        assertThrows(IncompatibleTypeException.class, () -> wrong.receive(push));
    }

    @Test
    void uncheckedMessages_describeNothing() {
        Replica sender = open(1, RIGHT);
        sender.register("price").assign(PRICE);
        List<byte[]> messages = new ArrayList<>(sender.parts().uncheckedDeltasSince(VersionVector.empty()));
        sender.parts().uncheckedMessagesSince(VersionVector.empty()).forEachRemaining(messages::add);
        assertTrue(messages.size() >= 2);
        messages.forEach(message -> assertFalse(Talk.decode(message) instanceof Message.Capabilities));
    }
}
