// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.hooks.Stability;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A ship has typed "1234" beside elements that an office has dropped. They are put back while others are at work on them. */
@Tag("slow")
class PuttingBackTest {

    private static final String LONG =
            IntStream.range(0x100, 0x100 + 200).mapToObj(Character::toString).collect(Collectors.joining());

    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica office = open("office", 1);
    private final Replica port = open("port", 3);
    private Replica ship = openShip();

    @TempDir
    private Path directory;

    /** How one replica gets what another has, and nothing goes back. */
    enum Way {
        PUSHES,
        ROWS,
        ANSWER_TO_A_DIGEST;

        void send(Replica from, Replica to) {
            if (this == PUSHES) {
                to.receiveAll(from.deltasSince(to.version()));
            } else if (this == ROWS) {
                from.messagesSince(to.version()).forEachRemaining(to::receive);
            } else {
                compare(to, from);
            }
        }

        private static void compare(Replica client, Replica server) {
            Deque<byte[]> messages = new ArrayDeque<>(List.of(client.digest()));
            while (!messages.isEmpty()) {
                List<byte[]> replies = new ArrayList<>();
                server.receive(messages.remove()).replies().forEachRemaining(replies::add);
                replies.forEach(reply -> client.receive(reply).replies().forEachRemaining(messages::add));
            }
        }
    }

    static Stream<Edited> sequences() {
        return Stream.of(Edited.texts(), Edited.richTexts(), Edited.lists()).flatMap(List::stream);
    }

    /* Short of a full build, each sequence takes one way, and each type and each placement meets all three. */
    @SuppressWarnings("EnumOrdinal") // any order of the ways will do
    static Stream<Arguments> ways() {
        List<Edited> subjects = sequences().toList();
        return IntStream.range(0, subjects.size())
                .boxed()
                .flatMap(index -> Arrays.stream(Way.values())
                        .filter(way -> Scale.isFull() || way.ordinal() == (index + index / 3) % 3)
                        .map(way -> Arguments.of(subjects.get(index), way)));
    }

    private static Replica open(String name, int id) {
        return Replica.builder(name).parts().id(ReplicaId.of(id)).open();
    }

    private Replica openShip() {
        return Replica.builder("ship").parts().id(ReplicaId.of(2)).storage(disk).open();
    }

    private void restartShip() {
        ship.close();
        ship = openShip();
    }

    private static String value(Edited subject, Replica replica) {
        StringBuilder value = new StringBuilder(); // stays empty if the key is absent
        subject.placement()
                .read(replica, Edited.KEY, live -> Edited.elementsOf(live).forEach(value::append));
        return value.toString();
    }

    private static void typeAfter(Edited subject, Replica replica, String left, String typed) {
        int index = value(subject, replica).indexOf(left) + left.length();
        subject.update(replica, live -> Edited.insert(live, index, List.of(typed.split(""))));
    }

    private static void delete(Edited subject, Replica replica, String part) {
        int index = value(subject, replica).indexOf(part);
        subject.update(replica, live -> Edited.remove(live, index, index + part.length()));
    }

    /* many more removals than a sequence keeps in any case */
    private static void churnAndCompact(Edited subject, Replica replica) {
        for (int round = 0; round < 6; round++) {
            subject.update(replica, live -> {
                for (int count = 0; count < 50; count++) {
                    Edited.insert(live, 1, List.of("-"));
                    Edited.remove(live, 1, 2);
                }
            });
            replica.parts().compact(Stability.of(replica.version(), replica.version(), id -> false));
        }
    }

    private void separate(Edited subject, String typed) {
        subject.update(office, live -> Edited.insert(live, 0, List.of("a", "b")));
        typeAfter(subject, office, "a", "xy");
        Way.PUSHES.send(office, ship);
        typeAfter(subject, ship, "x", typed);
        delete(subject, office, "xy");
        churnAndCompact(subject, office);
    }

    private void putBackUnnoticed(Edited subject) {
        separate(subject, "1234");
        Way.PUSHES.send(ship, office);
        Way.ROWS.send(office, ship);
        assertEquals("a1234b", value(subject, ship));
        assertEquals("1234ab", value(subject, office));
    }

    private void assertAllHave(String expected, Edited subject) {
        List<Replica> all = List.of(office, ship, port);
        for (int round = 0; round < 3; round++) {
            all.forEach(from -> all.stream().filter(to -> !to.equals(from)).forEach(to -> Way.ROWS.send(from, to)));
        }
        all.forEach(replica -> assertEquals(expected, value(subject, replica), replica.name()));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void deletion_thatReachesTheAuthor_removesTheCopy_alsoAfterARestart(Edited subject, Way way) {
        putBackUnnoticed(subject);
        delete(subject, office, "23");
        restartShip();

        way.send(office, ship);

        assertEquals("a14b", value(subject, ship));
        assertAllHave("a14b", subject);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void copy_thatReachesTheDeleter_isRemoved(Edited subject, Way way) {
        putBackUnnoticed(subject);
        delete(subject, office, "23");

        way.send(ship, office);

        assertEquals("a14b", value(subject, office));
        assertAllHave("a14b", subject);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void deletion_thatWasCompactedOnBothSides_removesTheCopy(Edited subject, Way way) {
        putBackUnnoticed(subject);
        delete(subject, office, "34");
        churnAndCompact(subject, office);
        churnAndCompact(subject, ship);
        Way.ROWS.send(ship, port);

        way.send(office, port);

        assertEquals("a12b", value(subject, port));
        assertAllHave("a12b", subject);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void deletionOfTheWholeObject_removesTheCopy(Edited subject, Way way) {
        putBackUnnoticed(subject);
        office.object(
                        subject.placement().objectOf(Edited.KEY),
                        subject.placement().type())
                .delete();

        way.send(office, ship);

        assertAllHave("", subject);
    }

    private void importInto(Replica replica) {
        Path file = directory.resolve("ship.crdt");
        ship.exportTo(file);
        assertEquals(List.of(), replica.importFrom(file));
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void imports_followAnAuthorWhoNeverHearsFromAnybody(Edited subject) {
        separate(subject, "1234");
        importInto(office);
        importInto(office);
        assertEquals("a1234b", value(subject, office));

        churnAndCompact(subject, office);
        typeAfter(subject, ship, "12", "Z");
        typeAfter(subject, ship, "4", "5");
        delete(subject, ship, "3");
        importInto(office);

        assertEquals("a12Z45b", value(subject, office));
        assertAllHave("a12Z45b", subject);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void author_whoReturnsAfterAnImport_putsTheRestBesideTheCopies(Edited subject, Way way) {
        separate(subject, "1234");
        importInto(office);
        typeAfter(subject, ship, "12", "Z");
        typeAfter(subject, ship, "4", "5");

        way.send(office, ship);

        assertAllHave("a12Z345b", subject);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void elements_thatThreeReplicasPutBack_areThereOnce(Edited subject, Way way) {
        separate(subject, "1234");
        Way.ROWS.send(office, port);
        importInto(port);
        Path file = directory.resolve("ship.crdt");
        Way.ROWS.send(office, ship);
        office.importFrom(file);
        List.of(office, ship, port).forEach(replica -> assertEquals("a1234b", value(subject, replica)));

        way.send(port, ship);
        way.send(office, port);

        assertEquals("a1234b", value(subject, ship));
        assertEquals("a1234b", value(subject, port));
        assertAllHave("a1234b", subject);
    }

    /* The port has no pushes, so it uploads its state. That is cut in the middle of the ship's events. */
    private List<byte[]> uploadAfterPuttingBack(Edited subject, int laterEvents) {
        separate(subject, LONG);
        Way.ROWS.send(office, ship);
        for (int count = 0; count < laterEvents; count++) {
            ship.counter("days").increment();
        }
        Way.ROWS.send(ship, port);
        List<byte[]> parts = ReplicaHost.of(port).sending().upload(office.version(), 1_024);
        assertTrue(parts.size() > 1);
        return parts;
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void uploadOfTheState_cutThroughTheNote_isNotTakenForADeletion(Edited subject) {
        for (byte[] part : uploadAfterPuttingBack(subject, 0)) {
            office.receive(part);
            Way.ROWS.send(office, ship);
        }

        assertAllHave("a" + LONG + "b", subject);
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void uploadOfTheState_isNotTakenForADeletion_andShowsNothingTwice(Edited subject) {
        for (byte[] part : uploadAfterPuttingBack(subject, 50)) {
            office.receive(part);
            String shown = value(subject, office);
            assertEquals(shown.length(), shown.chars().distinct().count());
            Way.ROWS.send(office, ship);
        }

        assertAllHave("a" + LONG + "b", subject);
    }
}
