// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which tools for tables print a number of units. */
final class EventUnitsTest {
    private static final Instant TIME = Instant.parse("2026-03-02T09:00:00Z");

    @ParameterizedTest
    @ValueSource(strings = {"5", "5.0", "5.000", "5e0", "0.5E+1"})
    void aWholeNumber_isTakenInAnyNotation(String units) {
        assertEquals(new Event.Delivery("tea", "d-1", 5, TIME), delivery(units));
        assertEquals(new Event.Order("o-1", Map.of("tea", 5), TIME), order(units));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.5", "4.999999", "2147483648", "2147483648.0", "1e400", "\"5\"", "true", "null"})
    void anythingElse_isRefused(String units) {
        assertThrows(IllegalArgumentException.class, () -> delivery(units));
        assertThrows(IllegalArgumentException.class, () -> order(units));
    }

    private static Event delivery(String units) {
        return Json.event("{\"type\":\"delivery\",\"article\":\"tea\",\"id\":\"d-1\",\"units\":%s,\"time\":\"%s\"}"
                .formatted(units, TIME));
    }

    private static Event order(String units) {
        return Json.event(
                "{\"type\":\"order\",\"id\":\"o-1\",\"lines\":{\"tea\":%s},\"time\":\"%s\"}".formatted(units, TIME));
    }
}
