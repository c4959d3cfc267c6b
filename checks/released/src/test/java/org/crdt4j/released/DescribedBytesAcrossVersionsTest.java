// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Saved bytes, snapshots, messages and storages pass between 1.4.0, which allowed a rename without a history, and today's classes. */
@Tag("slow")
final class DescribedBytesAcrossVersionsTest {
    private static final String FIRST = "[First[name=Ann, phone=555]]";
    private static final String RENAMED = "[Renamed[name=Ann, mobile=555]]";
    private static final String REFUSED = "IncompatibleTypeException";

    private final AnyMembers old = ReleasedVersion.V1_4_0.start(AnyMembers.class, MembersProgram.class);
    private final AnyMembers today = new MembersProgram();

    @Test
    void bytesOfTheRelease_areRead_alsoAfterAnUndeclaredRename() {
        List<byte[]> bytes = old.write("first");
        assertEquals(RENAMED, today.load("renamed", bytes.get(0)));
        assertEquals(RENAMED, today.restore("renamed", bytes.get(1)));
        assertEquals(RENAMED, today.receive("renamed", bytes.subList(2, bytes.size())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "declared"})
    void release_readsAndChecksSavedBytesAndMessages_andRefusesSnapshots(String shape) {
        List<byte[]> bytes = today.write(shape);
        List<byte[]> messages = bytes.subList(2, bytes.size());
        assertEquals(FIRST, old.load("first", bytes.get(0)));
        assertEquals(FIRST, old.receive("first", messages));
        assertEquals(REFUSED, old.load("swapped", bytes.get(0)));
        assertEquals("[]", old.receive("swapped", messages));
        assertEquals("CorruptDataException", old.restore("first", bytes.get(1)));
    }

    @Test
    void storage_refusesAnUndeclaredRename_onlyOnceTodayHasRecordedTheNames(@TempDir Path directory) {
        assertEquals(FIRST, old.open("first", directory));
        assertEquals(RENAMED, today.open("renamed", directory));
        assertEquals(REFUSED, today.open("first", directory));
        assertEquals(RENAMED, old.open("renamed", directory));
    }
}
