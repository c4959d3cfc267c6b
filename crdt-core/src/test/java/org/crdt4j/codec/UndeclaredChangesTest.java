// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Classes that have changed with and without a history. */
final class UndeclaredChangesTest {

    record First(String id) {}

    record Longer(String id, int amount) {}

    record Renamed(String key) {}

    private static final ClassHistory ADDED = ClassHistory.start("id").added("amount", 0);

    private static Codec.Builder with(Class<?> type) {
        Codec.Builder builder = Codec.builder();
        builder.registerByDefault(type, 100);
        return builder;
    }

    private static int changes(Codec.Builder here, Codec.Builder stored) {
        return UndeclaredChanges.between(here.build(), ClassLayouts.of(stored.build()))
                .size();
    }

    @Test
    void changeWithoutAHistory_isFound() {
        assertEquals(1, changes(with(Longer.class), with(First.class)));
        assertEquals(1, changes(with(Renamed.class), with(First.class)));
    }

    @Test
    void declaredChange_isFoundByNeitherVersion() {
        for (Codec.Builder later : List.of(
                with(Longer.class).register(Longer.class, 100, ADDED),
                with(Renamed.class)
                        .register(Renamed.class, 100, ClassHistory.start("id").renamed("id", "key")))) {
            assertEquals(0, changes(later, with(First.class)));
            assertEquals(0, changes(with(First.class), later));
        }
    }

    @Test
    void defaultRegistration_isReplacedOnceAndOnlyWithItsClassAndNumber() {
        Codec.Builder builder = with(Longer.class);
        assertThrows(IllegalArgumentException.class, () -> builder.register(Longer.class, 101, ADDED));
        assertThrows(IllegalArgumentException.class, () -> builder.register(First.class, 100));
        builder.register(Longer.class, 100, ADDED);
        assertThrows(IllegalArgumentException.class, () -> builder.register(Longer.class, 100));
    }
}
