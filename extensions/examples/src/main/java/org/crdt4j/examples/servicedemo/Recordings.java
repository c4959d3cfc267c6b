// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.crdt4j.examples.feed.FeedCommand;
import org.crdt4j.examples.input.Bundled;
import org.crdt4j.examples.input.CsvInput;
import org.crdt4j.examples.input.InputException;
import org.crdt4j.examples.ride.RideCommand;
import org.crdt4j.examples.service.Place;
import org.crdt4j.examples.warehouse.WarehouseCommand;

/**
 * The parts of the bundled recordings that the demo plays, each in the order of its times. They are small enough for a visitor to follow.
 *
 * @param places the positions of each of the {@link #BUSES} on route 801
 * @param posts the posts of the newsgroup sci.space
 * @param sales the units in the orders of each of the {@link #ARTICLES}
 */
record Recordings(Map<String, List<Place>> places, List<Post> posts, Map<String, List<Integer>> sales) {

    static final List<String> BUSES = List.of("5003", "5009", "5010", "5013", "5014");

    /** The two articles with the most order lines. */
    static final List<String> ARTICLES = List.of("85123A", "22423");

    /* The group begins with long series of one author, and with few replies. */
    private static final int FIRST_POSTS = 304;

    /**
     * A post without its text, which is not in the recording.
     *
     * @param parent the position of the post that it answers in the list, if that is an earlier one of the group
     */
    record Post(String author, long lines, Optional<Integer> parent) {}

    static Recordings bundled() throws IOException, InputException {
        return new Recordings(readPlaces(), readPosts(), readSales());
    }

    private static Map<String, List<Place>> readPlaces() throws IOException, InputException {
        Map<String, TreeMap<Long, Place>> byTime = new HashMap<>();
        for (CsvInput.Row row :
                rows(RideCommand.class, "ride_capmetro.csv.gz", "vehicle", "epoch_s", "lat", "lon", "route")) {
            if (row.text("route").equals("801") && BUSES.contains(row.text("vehicle"))) {
                Place place = new Place(
                        Double.parseDouble(row.degrees("lat", 90)), Double.parseDouble(row.degrees("lon", 180)));
                byTime.computeIfAbsent(row.text("vehicle"), bus -> new TreeMap<>())
                        .put(row.number("epoch_s", 0, Long.MAX_VALUE), place);
            }
        }
        Map<String, List<Place>> places = new HashMap<>();
        byTime.forEach((bus, track) -> places.put(bus, List.copyOf(track.values())));
        return places;
    }

    private static List<Post> readPosts() throws IOException, InputException {
        List<CsvInput.Row> rows =
                rows(FeedCommand.class, "feed_usenet.csv.gz", "group", "post", "author", "epoch_s", "refs", "lines")
                        .stream()
                        .filter(row -> row.text("group").equals("sci.space")
                                && row.text("lines").matches("\\d+"))
                        .sorted(Comparator.comparingLong(row -> Long.parseLong(row.text("epoch_s"))))
                        .skip(FIRST_POSTS)
                        .toList();
        Map<String, Integer> positions = new HashMap<>();
        List<Post> posts = new ArrayList<>();
        for (CsvInput.Row row : rows) {
            String refs = row.text("refs");
            Integer parent = positions.get(refs.substring(refs.lastIndexOf('|') + 1));
            positions.put(row.text("post"), posts.size());
            posts.add(
                    new Post(row.text("author"), row.number("lines", 0, Long.MAX_VALUE), Optional.ofNullable(parent)));
        }
        return posts;
    }

    private static Map<String, List<Integer>> readSales() throws IOException, InputException {
        Map<String, List<Integer>> sales = new HashMap<>();
        for (CsvInput.Row row : rows(WarehouseCommand.class, "warehouse_online_retail.csv.gz", "kind", "sku", "qty")) {
            if (row.text("kind").equals("sale") && ARTICLES.contains(row.text("sku"))) {
                sales.computeIfAbsent(row.text("sku"), article -> new ArrayList<>())
                        .add((int) row.number("qty", 1, Integer.MAX_VALUE));
            }
        }
        return sales;
    }

    private static List<CsvInput.Row> rows(Class<?> beside, String name, String... columns)
            throws IOException, InputException {
        try (InputStream in = Bundled.open(beside, name)) {
            return CsvInput.read(in, name, columns);
        }
    }
}
