// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.checkout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.checkout.SimulatedShop.Sales;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Section;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop itself checks that each order is shipped, and that the books are right after the restart. */
final class CheckoutProbeTest {

    @TempDir
    private Path folder;

    private long snapshotAfter(int ordersADay, int days) throws IOException, SQLException {
        try (SimulatedShop shop =
                SimulatedShop.open(folder.resolve(ordersADay + "-" + days), new Sales(ordersADay, days, 5))) {
            shop.sell();
            shop.checkBooks();
            return shop.snapshotBytes();
        }
    }

    /* The margin of a tenth is for numbers that take another byte. */
    @Test
    @Tag("slow")
    void storedData_growsWithTheOrdersOfADay_andNotAfterTheMeasuredDays() throws IOException, SQLException {
        long measured = snapshotAfter(10, CheckoutProbe.DAYS);
        long later = snapshotAfter(10, 100);
        long busier = snapshotAfter(100, CheckoutProbe.DAYS);

        assertTrue(later < 1.1 * measured, () -> measured + " bytes have grown to " + later);
        assertTrue(busier < 1.1 * 10 * measured, () -> busier + " bytes against " + measured);
    }

    @Test
    @Tag("long")
    void probes_giveEachFigure_alsoWhenTheyAreRepeated() throws IOException, SQLException {
        Path results = folder.resolve("results.json");
        String[] arguments = {results.toString(), "10"};
        assertThrows(IOException.class, () -> RestartProbe.main(arguments));
        for (int run = 0; run < 2; run++) {
            CheckoutProbe.main(arguments);
            assertHasAllOf(Section.CHECKOUT, results);
            RestartProbe.main(arguments);
            assertHasAllOf(Section.RESTART, results);
        }
    }

    private static void assertHasAllOf(Section section, Path file) throws IOException {
        Results results =
                new Results(JsonParser.parseString(Files.readString(file)).getAsJsonArray());
        assertEquals(
                Stream.of(Measure.values())
                        .filter(measure -> measure.section() == section)
                        .toList(),
                results.figures().stream()
                        .filter(figure -> figure.value() > 0)
                        .map(Figure::measure)
                        .sorted()
                        .toList());
    }
}
