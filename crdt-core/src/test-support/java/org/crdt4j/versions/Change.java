// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import java.util.List;
import java.util.Map;

/**
 * One kind of declared change, as the components of a job that show it.
 *
 * @param byOlder what the older version writes
 * @param byOlderAtNewer how the newer version reads that
 * @param byNewer what the newer version writes
 * @param byNewerAtOlder how the older version reads that
 */
record Change(
        String name,
        Effect effect,
        Map<String, ?> byOlder,
        Map<String, ?> byOlderAtNewer,
        Map<String, ?> byNewer,
        Map<String, ?> byNewerAtOlder) {

    /** Whether one of the versions cannot represent all that the other writes. */
    enum Effect {
        NONE,
        ADDS,
        REMOVES,
        ADDS_AND_REMOVES;

        boolean adds() {
            return this == ADDS || this == ADDS_AND_REMOVES;
        }

        boolean removes() {
            return this == REMOVES || this == ADDS_AND_REMOVES;
        }
    }

    private static final Map<String, ?> NEUTRAL = Map.of();

    static final List<Change> ALL = List.of(
            renamed("component renamed", "site", "location"),
            renamed("component renamed twice", "street", "way"),
            new Change(
                    "components reordered",
                    Effect.NONE,
                    Map.of("from", "Cork", "to", "Vigo"),
                    Map.of("from", "Cork", "to", "Vigo"),
                    Map.of("from", "Oslo", "to", "Rome"),
                    Map.of("from", "Oslo", "to", "Rome")),
            added("component added", "email", "ann@example.org"),
            added("component of a new class added", "photo", new Newer.Photo("valve.jpg")),
            new Change("component removed", Effect.REMOVES, Map.of("age", 40), NEUTRAL, NEUTRAL, NEUTRAL),
            new Change(
                    "class of a component changed",
                    Effect.ADDS_AND_REMOVES,
                    Map.of("size", 42),
                    NEUTRAL,
                    Map.of("size", "large"),
                    NEUTRAL),
            new Change(
                    "former name used again",
                    Effect.ADDS,
                    Map.of("name", "Pump"),
                    Map.of("title", "Pump"),
                    Map.of("title", "Valve", "name", "Ann"),
                    Map.of("name", "Valve")),
            constant(
                    "constant renamed",
                    Effect.NONE,
                    Older.State.DONE,
                    Newer.State.COMPLETED,
                    Newer.State.COMPLETED,
                    Older.State.DONE),
            constant(
                    "constant removed",
                    Effect.REMOVES,
                    Older.State.CANCELLED,
                    Newer.State.CLOSED,
                    Newer.State.OTHER,
                    Older.State.OTHER),
            constant(
                    "constant added",
                    Effect.ADDS,
                    Older.State.CLOSED,
                    Newer.State.CLOSED,
                    Newer.State.IN_REVIEW,
                    Older.State.OTHER));

    private static Change renamed(String name, String from, String to) {
        return new Change(
                name, Effect.NONE, Map.of(from, "Cork"), Map.of(to, "Cork"), Map.of(to, "Vigo"), Map.of(from, "Vigo"));
    }

    private static Change added(String name, String component, Object value) {
        return new Change(name, Effect.ADDS, NEUTRAL, NEUTRAL, Map.of(component, value), NEUTRAL);
    }

    private static Change constant(
            String name,
            Effect effect,
            Older.State older,
            Newer.State atNewer,
            Newer.State newer,
            Older.State atOlder) {
        return new Change(
                name,
                effect,
                Map.of("state", older),
                Map.of("state", atNewer),
                Map.of("state", newer),
                Map.of("state", atOlder));
    }
}
