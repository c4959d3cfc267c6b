// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.LocalCopies.written;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A server of the last release deletes and writes beside one of today's version. */
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {true, false})
final class DeletedDocumentsAcrossVersionsTest {

    private final AnyEditors old = ReleasedVersion.last().start(AnyEditors.class, EditorsProgram.class);
    private final AnyEditors today = new EditorsProgram();
    private final YDocument first = written(1, "first");
    private final YDocument second = written(2, "second");

    @Parameter
    boolean isInSpaces;

    @BeforeEach
    void start() {
        if (isInSpaces) {
            assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
            String url = PostgresCluster.shared().newSchema();
            old.serveSpaces("old", url);
            today.serveSpaces("today", url);
        } else {
            old.serveReplica("old");
            today.serveReplica("today");
        }
    }

    @AfterEach
    void close() {
        try (today) {
            old.close();
        }
    }

    @Test
    void recordOfToday_coversWhatTheOldServerWrote_andHoldsThereToo() {
        old.apply(first.encode());
        assertBothHave("first");
        today.delete();
        assertBothHave("");

        assertFalse(admits(old, first, true));
        assertFalse(admits(old, first, false));
        assertFalse(admits(today, first, true));
        assertFalse(admits(today, first, false));
        assertTrue(admits(today, second, true));
        assertBothHave("second");
        assertTrue(admits(old, second, true));
    }

    @Test
    @Tag("long")
    void deletionByTheOldServer_holdsAtToday_andKeepsTheEarlierRecord() {
        today.apply(first.encode());
        today.delete();
        assertBothHave("");
        assertTrue(admits(old, second, false));
        assertBothHave("second");
        old.delete();
        assertBothHave("");

        assertFalse(admits(today, second, true));
        assertFalse(admits(today, second, false));
        assertFalse(admits(today, first, false));
        assertTrue(admits(today, written(3, "third"), false));
        assertBothHave("third");
    }

    private void assertBothHave(String text) {
        if (!isInSpaces) {
            old.receive(today.messages());
            today.receive(old.messages());
        }
        Waiting.untilEqual(List.of(text, text), () -> List.of(old.text(), today.text()));
    }

    private static boolean admits(AnyEditors server, YDocument copy, boolean isEarly) {
        return LocalCopies.isAdmitted(server.port(), "notes", copy, isEarly);
    }
}
