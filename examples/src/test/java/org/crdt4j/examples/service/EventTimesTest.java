// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which databases and libraries print the time of an event. */
final class EventTimesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-02 09:00:00+00",
                "2026-03-02T09:00:00.000+0000",
                "2026-03-02 14:30:00+05:30",
                "2026-03-01 23:30:00 -0930",
                "2026-03-02 10:00:00.0000000 +01:00",
                "2026-03-02 09:00:00 UTC",
                "2026-03-02T09:00Z",
                "2026-03-02T10:00+01:00[Europe/Paris]",
                "2026-03-02 10:00:00 +0100 CET",
                " 2026-03-02T09:00:00,000Z "
            })
    void aTimeWithAnOffset_isTheSameMoment(String time) {
        assertEquals(Instant.parse("2026-03-02T09:00:00Z"), read(time));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-02t09:00:00.123456789z",
                "2016-12-31T23:59:60Z",
                "2026-03-02T24:00:00-00:00",
                "2026-03-02T09:00:00+01:02:03",
                "+1000000000-12-31T23:59:59Z"
            })
    void whatInstantParses_hasThatValue(String time) {
        assertEquals(Instant.parse(time), read(time));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2026-03-02",
                "2026-03-02 09:00:00",
                "2026-03-02 09:00:00 CST",
                "2026-02-30 09:00:00+00",
                "2026-03-02 09:00:00+25",
                "2026-03-02 09:00:00+010",
                "02/03/2026 09:00:00Z",
                "1772442000"
            })
    void anAmbiguousOrImpossibleTime_isRefusedWithTheRightForm(String time) {
        String reason =
                assertThrows(IllegalArgumentException.class, () -> read(time)).getMessage();
        assertTrue(reason.contains("with Z or an offset"), reason);
    }

    private static Instant read(String time) {
        return Json.event("{\"type\":\"approval\",\"order\":\"o\",\"time\":\"" + time + "\"}")
                .time();
    }
}
