// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the saved bytes, the snapshot and the storage that {@link #main} wrote with the jars of a release; never change them. Those of 2.0.0
 * have a checksum and a strict description of their classes, and those of 1.4.0 have neither.
 */
final class StoredSavedBytesTest {
    private static final String FIRST = "[First[name=Ann, phone=555]]";
    private static final String RENAMED = "[Renamed[name=Ann, mobile=555]]";
    private static final String REFUSED = "IncompatibleTypeException";

    private final AnyMembers today = new MembersProgram();

    @TempDir
    Path directory;

    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        AnyMembers release = new MembersProgram();
        List<byte[]> bytes = release.write("first");
        Files.write(directory.resolve("saved"), bytes.get(0));
        Files.write(directory.resolve("snapshot"), bytes.get(1));
        release.open("first", directory.resolve("storage"));
    }

    @ParameterizedTest
    @EnumSource(from = "V1_4_0")
    void all_areRead_alsoAfterADeclaredRename(ReleasedVersion release) throws IOException {
        Recordings.unzip(release + "-saved.zip", directory);

        assertAllShow(FIRST, "first");
        assertAllShow("[Declared[person=Ann, mobile=555]]", "declared");
    }

    @ParameterizedTest
    @ValueSource(strings = {"swapped", "renamed"})
    void describedClasses_refuseAnUndeclaredChange(String shape) throws IOException {
        Recordings.unzip("2.0.0-saved.zip", directory);

        assertAllShow(REFUSED, shape);
    }

    @Test
    void checksums_showAChangedLetter() throws IOException {
        Recordings.unzip("2.0.0-saved.zip", directory);

        assertEquals("CorruptDataException", today.load("first", withAnotherName(bytes("saved"))));
        assertEquals("CorruptDataException", today.restore("first", withAnotherName(bytes("snapshot"))));
    }

    @Test
    void undeclaredRenameOfEarlierData_isRead_andTheStorageThenKeepsTheNewNames() throws IOException {
        Recordings.unzip("1.4.0-saved.zip", directory);

        assertAllShow(RENAMED, "renamed");
        assertEquals(REFUSED, today.open("first", directory.resolve("storage")));
    }

    private void assertAllShow(String expected, String shape) throws IOException {
        assertEquals(expected, today.load(shape, bytes("saved")), "saved bytes");
        assertEquals(expected, today.restore(shape, bytes("snapshot")), "snapshot");
        assertEquals(expected, today.open(shape, directory.resolve("storage")), "storage");
    }

    private byte[] bytes(String file) throws IOException {
        return Files.readAllBytes(directory.resolve(file));
    }

    private static byte[] withAnotherName(byte[] bytes) {
        return new String(bytes, ISO_8859_1).replace("An", "En").getBytes(ISO_8859_1);
    }
}
