// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import org.crdt4j.benchmarks.report.Figure.Unit;

/** Formats the numbers of the pages on performance. The runs are not good for more than two digits. */
final class Rounded {

    private static final MathContext PRECISION = new MathContext(2);

    private Rounded() {}

    /** Formats a value, such as {@code 1.4 µs}. */
    static String of(double exact, Unit unit) {
        if (exact == 0 && unit == Unit.NANOSECONDS) {
            return "0";
        }
        BigDecimal value = BigDecimal.valueOf(exact).round(PRECISION);
        List<String> units = switch (unit) {
            case NANOSECONDS -> List.of(" ns", " µs", " ms", " s");
            case BYTES -> List.of(" B", " kB", " MB", " GB");
            case COUNT -> List.of("");
        };
        int power = 0;
        for (; value.doubleValue() >= 1_000 && power < units.size() - 1; power++) {
            value = value.movePointLeft(3);
        }
        return digits(value) + units.get(power);
    }

    /** Formats a number without a unit, such as {@code 6.3} or {@code 1,200}. */
    static String of(double exact) {
        return of(exact, Unit.COUNT);
    }

    private static String digits(BigDecimal value) {
        return value.doubleValue() >= 1_000
                ? String.format(Locale.ROOT, "%,d", value.longValue())
                : value.stripTrailingZeros().toPlainString();
    }
}
