// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;

/** Immutable values of the classes that the codec knows. The values of one list are easy to confuse or to round. */
final class Samples {
    static final List<BigDecimal> DECIMALS = Stream.of("1.5", "1.50", "0.00", "-1E+3", "12345678901234567890.01")
            .map(BigDecimal::new)
            .toList();

    static final List<List<?>> COMPARABLE = List.of(
            DECIMALS,
            List.of(Instant.EPOCH, Instant.ofEpochSecond(0, 1), Instant.ofEpochSecond(-1, 123_456_000), Instant.MAX),
            List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofSeconds(90, 1_000)),
            List.of(0L, -1L, (1L << 53) + 1, Long.MIN_VALUE, Long.MAX_VALUE),
            List.of(0.0, -0.0, 0.1, Double.NaN, Double.NEGATIVE_INFINITY),
            List.of("", " a ", "A", "Aa", "BB", "\u00e9", "e\u0301", "\uD83D\uDE00", "\0"));

    static final List<List<?>> OTHERS = List.of(
            List.of(
                    1,
                    1L,
                    (short) 1,
                    (byte) -1,
                    0.1f,
                    '1',
                    true,
                    BigInteger.ONE,
                    BigInteger.TEN.pow(30).negate()),
            List.of(
                    LocalDate.of(2024, 2, 29),
                    LocalTime.MAX,
                    LocalDateTime.MIN,
                    Period.of(0, 14, -3),
                    new UUID(-1, 1),
                    OffsetDateTime.parse("2026-05-01T05:45:00.000001+05:45"),
                    ZonedDateTime.parse("2025-10-26T02:30+01:00[Europe/Oslo]")),
            List.of(
                    List.of(),
                    List.of("b", "a", "b"),
                    Set.of(),
                    Set.of(1L),
                    Map.of("a", List.of(1)),
                    Optional.empty(),
                    Optional.of("a")),
            List.of(new Price(DECIMALS.get(0), "EUR"), new Price(DECIMALS.get(1), "NOK"), new Price(null, "")));

    /** A record whose components have changed since it was first stored. */
    @MergeAs(Kind.DOCUMENT)
    record Price(BigDecimal amount, String currency) {
        static final ClassHistory HISTORY =
                ClassHistory.start("sum").inDocuments().added("currency", "EUR").renamed("sum", "amount");
    }

    private Samples() {}
}
