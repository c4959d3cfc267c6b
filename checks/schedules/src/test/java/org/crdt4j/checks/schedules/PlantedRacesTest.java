// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.crdt4j.checks.schedules.control.Explorer;
import org.crdt4j.checks.schedules.control.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The scenarios find each of some races that are planted in a copy of one source file. */
@Tag("long")
class PlantedRacesTest {

    private static final int MAX_PLANS = 200;
    private static final String CORE = "../../crdt-core/src/main/java/org/crdt4j/";
    private static final String NET = "../../crdt-net/src/main/java/org/crdt4j/";

    enum Race {
        LOST_WAKE_UP(
                "await",
                "a wake-up is lost",
                CORE + "replica/exchange/Waiters.java",
                "return lock.call(() -> { if (hasSeen(waiter.wanted)) { return false; }",
                "return !lock.call(() -> hasSeen(waiter.wanted)) && lock.call(() -> {"),
        STALE_VALUE_IS_PUBLISHED(
                "publish",
                "a write is not read",
                CORE + "replica/store/ObjectEntry.java",
                "published = lookup.snapshotOf(crdt);",
                "Published made = lookup.snapshotOf(crdt); leave(); while (!enter()) { awaitLeave(); } published = made;"),
        UNSAFE_PUBLICATION(
                "publish",
                "race on replica.store.ObjectEntry.published",
                CORE + "replica/store/ObjectEntry.java",
                "volatile @Nullable Published published;",
                "@Nullable Published published;"),
        FORCE_COVERS_LATER_RECORDS(
                "durable",
                "is not forced",
                NET + "net/storage/JournalFile.java",
                "forced = reached;",
                "forced = written;"),
        READ_IN_AN_UPDATE_USES_UP_ITS_NOTE(
                "readInAnUpdate",
                "shows no state that has existed",
                CORE + "replica/index/TableImages.java",
                "visibility.forEachClosed(entry -> note(entry.name()));",
                ""),
        CHANGE_BETWEEN_PORTIONS_IS_NOT_NOTED(
                "indexInPortions",
                "shows no state that has existed",
                CORE + "replica/index/TableImage.java",
                "if (layouts == null) {",
                "if (layouts == null || scanned != null) {"),
        PAGE_STAYS_QUEUED_DURING_ITS_READ(
                "livePages",
                "a page lacks the last change",
                CORE + "replica/index/LivePages.java",
                "now = index.get();",
                "now; isQueued.set(true); now = index.get(); isQueued.set(false);"),
        PAGE_BEGINS_BEFORE_ITS_SUBSCRIPTION(
                "queuedPages",
                "a page shows no state that has existed",
                CORE + "replica/index/LivePages.java",
                "if (!unserved.contains(page)) {",
                "{"),
        PAGE_IS_SHOWN_BEFORE_IT_IS_FORCED(
                "durablePages", "is not forced", CORE + "replica/index/LivePages.java", "!journal.isForced()", "false");

        private final String scenario;
        private final String symptom;
        private final String file;
        private final String right;
        private final String wrong;

        Race(String scenario, String symptom, String file, String right, String wrong) {
            this.scenario = scenario;
            this.symptom = symptom;
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource
    void isFound(Race race, @TempDir Path classes) throws Exception {
        plant(race, classes);
        Explorer explorer = new Explorer(false, classes);
        Scenario scenario = explorer.scenarios("Scenarios").get(race.scenario);

        AssertionError found = assertThrows(AssertionError.class, () -> {
            for (int seed = 0; seed < MAX_PLANS; seed++) {
                explorer.explore(scenario, seed);
                ReviewedRaces.check(explorer.races());
            }
        });

        System.out.println(race + ": " + found.getMessage());
        assertTrue(found.getMessage().contains(race.symptom), found.getMessage());
    }

    private static void plant(Race race, Path classes) throws IOException {
        Path original = Path.of(race.file);
        String anySpacing = Stream.of(race.right.split(" ")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
        Matcher place = Pattern.compile(anySpacing).matcher(Files.readString(original));
        assertEquals(1, place.results().count(), "the places in " + original + " with the code " + race.right);
        Path changed = Files.writeString(classes.resolve(original.getFileName()), place.replaceFirst(race.wrong));
        String[] arguments = {
            "-proc:none",
            "-nowarn",
            "-encoding",
            "UTF-8",
            "-cp",
            System.getProperty("java.class.path"),
            "-d",
            classes.toString(),
            changed.toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments), "the status of javac");
    }
}
