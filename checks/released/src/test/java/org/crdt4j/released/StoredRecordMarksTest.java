// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Since 2.0.0, a document has a mark that says that it holds a record, and a given time keeps its microseconds. {@link #main} wrote an export
 * with both, with the jars of that release; never change it or the record.
 */
final class StoredRecordMarksTest {
    record Seat(int row, String guest, String meal) {}

    private static final Seat SEAT = new Seat(7, "Ann", null);
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant MEASURED = START.minusSeconds(1).plusNanos(500_000);

    private final Replica editor = open("editor");
    private final Replica remover = open("remover");

    public static void main(String[] arguments) {
        try (Replica editor = open("editor");
                Replica remover = open("remover")) {
            for (String name : List.of("created", "edited", "deleted")) {
                editor.document(name).write(SEAT);
            }
            send(editor, remover);
            orderByPath(editor, "edited");
            orderByPath(editor, "deleted");
            remover.document("deleted").delete();
            send(remover, editor);
            editor.map("readings").put("oven", 180, MEASURED);
            editor.exportTo(Path.of(arguments[0]));
        }
    }

    private static Replica open(String name) {
        return Replica.builder(name).time(() -> START).ticker(() -> 0).open();
    }

    private static void orderByPath(Replica replica, String name) {
        replica.document(name).update(seat -> seat.at("meal").assign("fish"));
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    @BeforeEach
    void importTheExport(@TempDir Path directory) throws IOException {
        assertEquals(List.of(), editor.importFrom(Recordings.copy("2.0.0-marks.bin", directory)));
        send(editor, remover);
    }

    @AfterEach
    void close() {
        editor.close();
        remover.close();
    }

    @Test
    void records_areWhole_andDoNotShowTheMark() {
        assertEquals(SEAT, editor.document("created").read(Seat.class));
        assertEquals(new Seat(7, "Ann", "fish"), editor.document("edited").read(Seat.class));
        assertEquals(
                Map.of("row", 7, "guest", "Ann"), editor.document("created").toMap());
    }

    @Test
    void recordThatWasDeletedBesideAnEditByPath_isAbsent_andCanBeWrittenAgain() {
        assertEquals(Optional.empty(), editor.document("deleted").find(Seat.class));

        editor.document("deleted").write(new Seat(1, "Bob", null));
        assertEquals(new Seat(1, "Bob", null), editor.document("deleted").read(Seat.class));
    }

    @Test
    void editByPath_losesAgainstADeletionOfTheStoredRecord() {
        orderByPath(editor, "created");
        remover.document("created").delete();
        send(remover, editor);

        assertEquals(Optional.empty(), editor.document("created").find(Seat.class));
    }

    @Test
    void microsecondsOfTheStoredTime_decide() {
        editor.map("readings").put("oven", 170, MEASURED.minusNanos(1_000));
        assertEquals(Map.of("oven", 180), editor.map("readings").snapshot());

        editor.map("readings").put("oven", 190, MEASURED.plusNanos(1_000));
        assertEquals(Map.of("oven", 190), editor.map("readings").snapshot());
    }
}
