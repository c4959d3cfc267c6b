// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In 0.6.0, the dots of a key also say whether an edit has added, needed or witnessed the field. {@link #main} wrote an export with each of
 * these roles, with the jars of that release; never change it or the records.
 */
final class StoredKeyRolesTest {
    record Member(String name, String phone, Set<String> tags) {
        Member {
            Objects.requireNonNull(name, "name");
        }
    }

    record Seat(int row, String guest, String meal) {}

    private static final Member MEMBER = new Member("Ann", "111", Set.of("new"));
    private static final Seat SEAT = new Seat(7, "Ann", "fish");

    private final Replica replica = open("today");

    public static void main(String[] arguments) {
        try (Replica editor = open("editor");
                Replica remover = open("remover")) {
            List<String> names = List.of("edited", "deleted");
            for (String name : names) {
                editor.document("member/" + name).write(new Member("Ann", null, Set.of()));
                editor.document("seat/" + name).write(new Seat(7, "Ann", null));
            }
            editor.deltasSince(remover.version()).forEach(remover::receive);
            for (String name : names) {
                AnyRelease.updateOrCreate(editor.document("member/" + name), Member.class, member -> MEMBER);
                AnyRelease.updateOrCreate(editor.document("seat/" + name), Seat.class, seat -> SEAT);
            }
            remover.document("member/deleted").delete();
            remover.document("seat/deleted").delete();
            remover.deltasSince(editor.version()).forEach(editor::receive);
            editor.exportTo(Path.of(arguments[0]));
        }
    }

    private static Replica open(String name) {
        return Replica.builder(name)
                .time(() -> Instant.parse("2020-01-01T00:00:00Z"))
                .ticker(() -> 0)
                .open();
    }

    @BeforeEach
    void importTheExport(@TempDir Path directory) throws IOException {
        assertEquals(List.of(), replica.importFrom(Recordings.copy("0.6.0-roles.bin", directory)));
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void editedRecords_areWhole() {
        assertEquals(MEMBER, replica.document("member/edited").read(Member.class));
        assertEquals(SEAT, replica.document("seat/edited").read(Seat.class));
    }

    @Test
    void recordsThatWereDeletedBesideAnEdit_areAbsent() {
        assertEquals(Optional.empty(), replica.document("member/deleted").find(Member.class));
        assertEquals(Optional.empty(), replica.document("seat/deleted").find(Seat.class));
    }

    @Test
    void records_canBeReplacedAndDeleted() {
        for (String name : List.of("seat/edited", "seat/deleted")) {
            replica.document(name).write(new Seat(1, null, null));
            assertEquals(new Seat(1, null, null), replica.document(name).read(Seat.class));
            replica.document(name).delete();
            assertEquals(Optional.empty(), replica.document(name).find(Seat.class));
        }
    }
}
