// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;

/** The programs that use only the library. */
final class SameBehaviourTest extends SameBehaviour {
    @Override
    List<Supplier<Stories>> stories() {
        return List.of(CollectionStories::new, TextStories::new, RecordStories::new, BytesStories::new);
    }

    @ParameterizedTest
    @LiveReleases
    void mapWithEventTimesThatAReleaseHasStored_keepsItsRemovals(ReleasedVersion release) throws IOException {
        String name = "late put into a stored map";
        Supplier<Stories> old = () -> release.start(Stories.class, CollectionStories.class);
        assertEquals(Map.of(name, "20 {}"), run(name, old, CollectionStories::new));
    }
}
