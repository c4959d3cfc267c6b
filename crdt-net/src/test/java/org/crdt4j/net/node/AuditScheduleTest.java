// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditScheduleTest {

    private static final byte[] SAME = {1};

    /** A quiet node makes a digest in each interval. Returns the numbers of the first two digests that an audit follows. */
    private static List<Long> firstTwoAudits(Duration interval, Duration audit) {
        AuditSchedule schedule = new AuditSchedule(interval, interval.multipliedBy(10));
        List<Long> audits = new ArrayList<>();
        for (long digest = 1; audits.size() < 2 && digest < 10_000; digest++) {
            long now = digest * interval.toNanos();
            if (schedule.isDueAfter(SAME, now)) {
                schedule.made(now, now + audit.toNanos());
                audits.add(digest);
            }
        }
        return audits;
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource({
        "1000, 2, 16, small data keeps every 16th digest",
        "1000, 200, 201, a long audit takes a thousandth of the time",
        "1000, 2500, 303, the pause is at most 30 longest intervals",
        "100, 50, 51, a shorter interval shortens the pause",
        "5000, 200, 41, a longer interval does not lengthen it"
    })
    void secondAudit_followsAfterSomeDigests(long intervalMillis, long auditMillis, long digests, String rule) {
        assertEquals(
                List.of(16L, 16 + digests),
                firstTwoAudits(Duration.ofMillis(intervalMillis), Duration.ofMillis(auditMillis)),
                rule);
    }

    @Test
    void nodeWhoseDigestsKeepChanging_makesNoAudit() {
        AuditSchedule schedule = new AuditSchedule(Duration.ofSeconds(1), Duration.ofSeconds(10));
        for (int digest = 0; digest < 100; digest++) {
            assertFalse(schedule.isDueAfter(new byte[] {(byte) digest}, digest * 1_000_000_000L));
        }
    }
}
