// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Opens the file that {@link DeadlinesProgram} wrote with the jars of a release; never change it. */
@ParameterizedClass
@EnumSource(value = ReleasedVersion.class, from = "V0_5_0")
final class StoredDeadlinesTest {
    @Parameter
    ReleasedVersion release;

    @ParameterizedTest
    @EnumSource
    void dataThatIsDue_expiresInUnopenedSpaces_andOtherDataStays(SqliteOrigin origin, @TempDir Path directory)
            throws Exception {
        checkExpiry(origin, directory, shop -> shop.takeOverExpiry(""));
    }

    @Test
    void settingsThatAreAddedAtTheUpgrade_needNoFurtherStep(@TempDir Path directory) throws Exception {
        checkExpiry(
                SqliteOrigin.UPGRADED_IN_PLACE,
                directory,
                shop -> (release == ReleasedVersion.V0_5_0 ? shop.takeOverExpiry("") : shop)
                        .timeToLive("draft", Duration.ofDays(1))
                        .forgetAfter(Duration.ofDays(90)));
    }

    private void checkExpiry(SqliteOrigin origin, Path directory, UnaryOperator<SpacesBuilder> settings)
            throws Exception {
        Recordings.unzip(release + "-deadlines.zip", directory);
        Path file = directory.resolve("shop.db");
        origin.applyTo(file);

        // The observer has no time to live and an early clock, so it removes nothing itself.
        try (Spaces observer = DeadlinesProgram.server(file, 20).open()) {
            assertEquals(Set.of("milk"), observer.space("ann").set("cart").snapshot());
            assertEquals(2, observer.space("codes").expiringMap("codes").size());

            try (Spaces shop = settings.apply(DeadlinesProgram.shop(file, 40))
                    .pollEvery(Duration.ofMillis(10))
                    .open()) {
                Waiting.untilEqual(
                        Set.of(), () -> stored(observer, "ann").set("cart").snapshot());
                Waiting.untilEqual(
                        Map.of("long", "2"),
                        () -> stored(observer, "codes").expiringMap("codes").snapshot());
                assertEquals(Set.of("piano"), shop.space("ann").set("wishes").snapshot());
                assertEquals(Set.of("tea"), shop.space("bob").set("cart").snapshot());
            }
        }
    }

    private static Space stored(Spaces spaces, String name) {
        Space space = spaces.space(name);
        space.refresh();
        return space;
    }
}
