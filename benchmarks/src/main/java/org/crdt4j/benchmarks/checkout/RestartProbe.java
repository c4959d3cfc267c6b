// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.checkout;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;

/**
 * Starts the shop that {@link CheckoutProbe} has left, in a JVM that has compiled no code yet. It changes no data, so it can be repeated
 * without the minutes that the sales take. A copy of the directory would start more slowly, since it has to store a new replica ID.
 */
public final class RestartProbe {

    private RestartProbe() {}

    /** Runs the program. Arguments: the file to write, and the orders of a day. */
    public static void main(String[] arguments) throws IOException, SQLException {
        Path results = Path.of(arguments[0]);
        int ordersADay = Integer.parseInt(arguments[1]);
        Path stored = CheckoutProbe.directoryOf(results, ordersADay);
        if (!Files.isDirectory(stored)) {
            throw new IOException("there is no " + stored + "; run ./crdt bench --page --only checkout,restart");
        }
        JsonArray entries = measure(stored, ordersADay);
        Files.writeString(results, new Gson().toJson(entries));
    }

    private static JsonArray measure(Path directory, int ordersADay) throws IOException, SQLException {
        JsonArray entries = new JsonArray();
        long start = System.nanoTime();
        try (SimulatedShop shop = SimulatedShop.reopen(directory, CheckoutProbe.salesOf(ordersADay))) {
            shop.upkeep();
            long time = System.nanoTime() - start;
            shop.checkBooks();
            entries.add(Results.time(Measure.CHECKOUT_RESTART, ordersADay, "OURS", time));
            entries.add(Results.entry(Measure.CHECKOUT_RESTARTED_HEAP, ordersADay, "OURS", CheckoutProbe.liveHeap()));
        }
        return entries;
    }
}
