// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In an application whose users do nothing wrong, no work is set aside or lost, no device stops, and all that is listed can be found.
 *
 * <p>An office and three devices work at random under the usual upload rules, also across an upgrade from each release since 0.5.0.
 * What they show is compared with a ledger that does not use the library.
 */
@Tag("slow")
final class OrdinaryApplicationTest {

    @TempDir
    Path directory;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Math.max(2, Scale.of(8)));
    }

    static Stream<Arguments> releasesAndSeeds() {
        return ReleasedVersion.live(ReleasedVersion.V0_5_0).stream()
                .flatMap(release -> seeds().skip(1).mapToObj(seed -> Arguments.of(release, seed)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void validWorkIsKept(long seed) {
        FirmStory.run(directory, seed, null, story -> {
            story.work(120);
            story.takeHoliday();
            story.work(30);
            story.syncAll();
        });
    }

    @ParameterizedTest
    @MethodSource("releasesAndSeeds")
    void validWorkIsKeptAcrossAnUpgrade(ReleasedVersion release, long seed) {
        FirmStory.run(directory, seed, release, story -> {
            story.work(60);
            story.upgrade();
            story.work(30);
            story.takeHoliday();
        });
    }

    @Test
    @Tag("older")
    void theChecksFindThatRelease060RefusesValidWork() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> FirmStory.run(directory, 1, ReleasedVersion.V0_6_0, story -> {
                    story.checkReleases();
                    story.work(120);
                }));

        assertTrue(failure.getMessage().contains("valid work is not stored"), failure.getMessage());
    }
}
