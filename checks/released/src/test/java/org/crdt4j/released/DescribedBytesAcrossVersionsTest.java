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

/** Saved bytes, snapshots, messages and storages pass between the last release and today's classes, with their checks. */
@Tag("slow")
final class DescribedBytesAcrossVersionsTest {
    private static final String FIRST = "[First[name=Ann, phone=555]]";
    private static final String REFUSED = "IncompatibleTypeException";

    private final AnyMembers old = ReleasedVersion.last().start(AnyMembers.class, MembersProgram.class);
    private final AnyMembers today = new MembersProgram();

    @ParameterizedTest
    @ValueSource(strings = {"first", "declared"})
    void release_readsAndChecksTheBytesOfToday(String shape) {
        List<byte[]> bytes = today.write(shape);
        List<byte[]> messages = bytes.subList(2, bytes.size());
        assertEquals(FIRST, old.load("first", bytes.get(0)));
        assertEquals(FIRST, old.receive("first", messages));
        assertEquals(REFUSED, old.load("swapped", bytes.get(0)));
        assertEquals("[]", old.receive("swapped", messages));
        assertEquals(FIRST, old.restore("first", bytes.get(1)));
        assertEquals(REFUSED, old.restore("swapped", bytes.get(1)));
    }

    @Test
    void release_readsAndChecksAStorageOfToday(@TempDir Path directory) {
        assertEquals(FIRST, today.open("first", directory));
        assertEquals(REFUSED, old.open("renamed", directory));
        assertEquals(FIRST, old.open("first", directory));
    }
}
