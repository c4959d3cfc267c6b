// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.Processes.assertValues;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.crdt4j.jdbc.Database;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A server of the last release and one of today's version work on one database. */
@Tag("slow")
@ParameterizedClass
@MethodSource("releasesAndDatabases")
final class MixedServersTest extends DatabaseOfServers {

    static Stream<Arguments> releasesAndDatabases() {
        return Scale.isFull()
                ? withEachDatabase(List.of(ReleasedVersion.last()))
                : Stream.of(Arguments.of(ReleasedVersion.last(), Database.POSTGRESQL));
    }

    @Test
    void serversOfBothVersions_shareASpace() {
        AnySpaces old = processes.of(release).serve("old", database);
        AnySpaces today = processes.ofToday().serve("today", database);
        today.fill(PLAN);
        today.label(PLAN, "filled");
        Map<String, String> filled = today.values(PLAN);
        int seed = 0;
        for (AnySpaces compacting : List.of(old, today)) {
            old.sync(PLAN);
            old.change(PLAN, ++seed, 30);
            today.change(PLAN, ++seed, 30);
            compacting.writeUntilSnapshot(PLAN);
            old.sync(PLAN);
            today.sync(PLAN);
            assertValues(old.values(PLAN), today.values(PLAN));
        }

        AnySpaces restarted = processes.of(release).serve("restarted", database);
        assertValues(today.values(PLAN), restarted.values(PLAN));
        assertValues(filled, restarted.valuesAt(PLAN, "filled"));
        assertEquals(today.history(PLAN), restarted.history(PLAN));
        assertEquals(List.of(), old.losses());
        assertEquals(List.of(), today.losses());
    }

    @Test
    @SuppressWarnings("unchecked") // the program has these type arguments
    @Tag("long")
    void cartsOfBothVersions_expireWithoutBeingOpened() {
        BiFunction<String, String, String> old = release.start(BiFunction.class, CartsProgram.class);
        assertEquals("[milk] {login=4711}", old.apply(database, "ann"));
        assertEquals("[milk] {login=4711}", new CartsProgram().apply(database, "bob"));
        assertEquals("[milk] {login=4711}", old.apply(database, "bob"));

        try (Spaces later = CartsProgram.server(database, Duration.ofDays(40))
                .takeOverExpiry("")
                .pollEvery(Duration.ofMillis(10))
                .open()) {
            Waiting.untilEqual(true, () -> later.stats().loads() >= 2);
        }

        for (String user : List.of("ann", "bob")) {
            Waiting.untilEqual("[] {}", () -> old.apply(database, user));
        }
    }

    @Test
    @Tag("long")
    void editorsAtServersOfBothVersions_seeEachOther() {
        try (Editor ann = new Editor(1).open(processes.of(release).serve("old", database), NOTES);
                Editor bob = new Editor(2).open(processes.ofToday().serve("today", database), NOTES)) {
            ann.edit(YjsWorkload::fill);
            Waiting.untilEqual(ann.content(), bob::content);
            bob.edit(document -> change(document, 1));
            Waiting.untilEqual(bob.content(), ann::content);
        }
    }
}
