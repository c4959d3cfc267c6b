// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.checkout;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.crdt4j.benchmarks.checkout.SimulatedShop.Sales;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.support.WorkingDirectory;

/** Runs a shop until it drops as many orders as it takes, and leaves its directory beside the results for {@link RestartProbe}. */
public final class CheckoutProbe {
    static final int DAYS = (int) SimulatedShop.KEEP.toDays() + 1;

    private static final int ARTICLES = 1_000;

    private CheckoutProbe() {}

    /** Runs the program. Arguments: the file to write, and the orders of a day. */
    public static void main(String[] arguments) throws IOException, SQLException {
        Path results = Path.of(arguments[0]);
        int ordersADay = Integer.parseInt(arguments[1]);
        Path directory = directoryOf(results, ordersADay);
        if (Files.exists(directory)) {
            WorkingDirectory.delete(directory);
        }
        JsonArray entries = new JsonArray();
        try (SimulatedShop shop = SimulatedShop.open(directory, salesOf(ordersADay))) {
            shop.sell();
            long heap = liveHeap();
            long kept = ordersADay * SimulatedShop.KEEP.toDays();
            entries.add(Results.entry(Measure.CHECKOUT_HEAP, ordersADay, "OURS", heap));
            entries.add(Results.entry(Measure.CHECKOUT_ORDER_HEAP, ordersADay, "OURS", heap / kept));
            entries.add(Results.entry(Measure.CHECKOUT_SNAPSHOT, ordersADay, "OURS", shop.snapshotBytes()));
            entries.add(Results.entry(Measure.CHECKOUT_DISK, ordersADay, "OURS", shop.largestDirectory()));
        }
        Files.writeString(results, new Gson().toJson(entries));
    }

    static Path directoryOf(Path results, int ordersADay) {
        return results.resolveSibling("checkout-" + ordersADay);
    }

    static Sales salesOf(int ordersADay) {
        return new Sales(ordersADay, DAYS, ARTICLES);
    }

    static long liveHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
