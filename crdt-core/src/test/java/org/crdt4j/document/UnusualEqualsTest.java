// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.internal.Contents;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** The {@code equals} of an application does not decide whether a value has changed. */
final class UnusualEqualsTest {

    @MergeAs(Kind.DOCUMENT)
    record Seat(int number, String guest) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Seat seat && seat.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    static final class Badge {
        String text = "";

        static Badge of(String text) {
            Badge badge = new Badge();
            badge.text = text;
            return badge;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Badge;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Hall(
            Seat nested,
            Optional<Seat> optional,
            @MergeAs(Kind.REGISTER) Seat whole,
            @MergeAs(Kind.REGISTER) List<Seat> row,
            @MergeAs(Kind.LIST) List<Seat> queue,
            @MergeAs(Kind.MOVABLE_LIST) List<Seat> ranking,
            @MergeAs(Kind.MULTI_VALUE) Set<Seat> choices,
            @MergeById("number") List<Seat> items,
            @MergeByKey Map<String, Seat> byName) {

        static Hall of(String guest) {
            Seat seat = new Seat(1, guest);
            List<Seat> seats = List.of(new Seat(2, "Bob"), seat);
            return new Hall(seat, Optional.of(seat), seat, seats, seats, seats, Set.of(seat), seats, Map.of("a", seat));
        }
    }

    record Door(Badge badge) {}

    private final Codec codec =
            Codec.builder().register(Seat.class, 100).register(Badge.class, 101).build();
    private final Replica writer = Replica.builder("writer").codec(codec).open();
    private final Replica reader = Replica.builder("reader")
            .codec(codec)
            .listenerExecutor(Runnable::run)
            .open();
    private final ReplicatedDocument document = writer.document("hall");

    private void send() {
        writer.deltasSince(reader.version()).forEach(reader::receive);
    }

    @Test
    void changeThatEqualsIgnores_isWrittenInEveryPlace() {
        document.write(Hall.of("Ann"));
        document.updateOrCreate(Hall.class, hall -> Hall.of("Eve"));
        send();

        assertEquals(
                Hall.of("Eve").toString(),
                reader.document("hall").read(Hall.class).toString());
    }

    @Test
    void singleItem_isChanged() {
        document.write(Hall.of("Ann"));
        document.update(it -> it.at("items").records(Seat.class, "number").update(1, seat -> new Seat(1, "Eve")));

        assertEquals("Eve", document.read(Hall.class).items().get(1).guest());
    }

    @Test
    void plainClass_isComparedByItsFields() {
        document.write(new Door(Badge.of("staff")));
        VersionVector written = writer.version();
        document.write(new Door(Badge.of("staff")));
        assertEquals(written, writer.version());

        document.write(new Door(Badge.of("guest")));
        assertEquals("guest", document.read(Door.class).badge().text);
    }

    @Test
    void listeners_hearAChangeThatEqualsIgnores() {
        List<String> heard = new ArrayList<>();
        writer.<Seat>movableList("movable").add(new Seat(1, "Ann"));
        assignAll(new Seat(1, "Ann"));
        reader.onChange("", change -> heard.add(change.name()));

        writer.<Seat>movableList("movable").set(0, new Seat(1, "Eve"));
        assignAll(new Seat(1, "Eve"));

        assertEquals(Set.of("movable", "map", "register", "several", "hall"), Set.copyOf(heard));
    }

    private void assignAll(Seat seat) {
        writer.<String, Seat>map("map").put("a", seat);
        writer.<Seat>register("register").assign(seat);
        writer.<Seat>multiValueRegister("several").assign(seat);
        document.update(it -> it.at("whole").assign(seat));
        send();
    }

    @Test
    void contents_ignoreOnlyTheOrderOfASet() {
        Set<Object> one = new LinkedHashSet<>(List.of(new Seat(1, "Ann"), new int[] {2}));
        Set<Object> other = new LinkedHashSet<>(List.of(new int[] {2}, new Seat(1, "Ann")));

        assertTrue(Contents.areSame(one, other));
        assertEquals(Contents.keyOf(one).hashCode(), Contents.keyOf(other).hashCode());
        assertFalse(Contents.areSame(List.copyOf(one), List.copyOf(other)));
        assertFalse(Contents.areSame(one, Set.of(new Seat(1, "Eve"), new int[] {2})));
    }

    @Test
    void valuesThatContainThemselves_countAsDifferent() {
        Object[] one = new Object[2];
        Object[] other = new Object[2];
        Arrays.fill(one, one);
        Arrays.fill(other, other);

        assertFalse(Contents.areSame(one, other));
    }
}
