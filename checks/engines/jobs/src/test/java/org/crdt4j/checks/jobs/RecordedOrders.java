// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** The order lines of the warehouse example, and the results of a central computation on them. */
final class RecordedOrders {

    private static final Path FOLDER = Path.of("../../../examples/src/main/resources/org/crdt4j/examples/warehouse");

    private RecordedOrders() {}

    static List<String> lines() throws IOException {
        return read("warehouse_online_retail.csv.gz");
    }

    static String article(String line) {
        return column(line, 3);
    }

    static long units(String line) {
        return Long.parseLong(column(line, 5));
    }

    static String region(String line) {
        return column(line, 9);
    }

    /** Returns the line of a job's result for one article. A region that is listed twice shows in it. */
    static String result(String article, long stock, Collection<String> regions) {
        return article + " " + stock + " " + regions.stream().sorted().toList();
    }

    /** Returns the true results of all articles, sorted. */
    static List<String> trueResults() throws IOException {
        Map<String, List<String>> regions = new HashMap<>();
        for (String line : read("warehouse_sample_region_pn.csv.gz")) {
            regions.computeIfAbsent(column(line, 0), first -> new ArrayList<>()).add(column(line, 1));
        }
        return read("warehouse_sample_stock.csv.gz").stream()
                .map(line -> result(column(line, 0), Long.parseLong(column(line, 7)), regions.get(column(line, 0))))
                .sorted()
                .toList();
    }

    /** Returns the true stock of all articles, as sorted lines of an article, a blank and a number. */
    static List<String> trueStock() throws IOException {
        return read("warehouse_sample_stock.csv.gz").stream()
                .map(line -> column(line, 0) + " " + Long.parseLong(column(line, 7)))
                .sorted()
                .toList();
    }

    /** Returns the stock that some order lines add up to, in the form of {@link #trueStock}. */
    static List<String> stockOf(Collection<String> lines) {
        Map<String, Long> stock = new HashMap<>();
        lines.forEach(line -> stock.merge(article(line), units(line), Long::sum));
        return stock.entrySet().stream()
                .map(total -> total.getKey() + " " + total.getValue())
                .sorted()
                .toList();
    }

    /* only the last column of the orders has commas inside quotes */
    private static String column(String line, int index) {
        return line.split(",", -1)[index].replace("\"", "");
    }

    private static List<String> read(String name) throws IOException {
        try (var in = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(FOLDER.resolve(name))), StandardCharsets.UTF_8))) {
            return in.lines().skip(1).toList();
        }
    }
}
