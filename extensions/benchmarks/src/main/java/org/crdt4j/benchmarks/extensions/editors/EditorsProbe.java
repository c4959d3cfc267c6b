// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.support.WorkingDirectory;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;

/**
 * Measures the heap of each server with few and with many stored pages, and its load and delays while many clients type. It
 * needs Node.js and npm. The 20 open pages have 50 paragraphs; the others have one, so that storing them takes seconds.
 */
public final class EditorsProbe {

    private static final int OPEN = 20;
    private static final int PARAGRAPHS = 50;
    private static final int PHRASES = 16;

    /** The stored pages at first and later, the clients (a multiple of five), their warm-up, and their measured rounds. */
    record Sizes(int fewPages, int manyPages, int clients, int warmUpSeconds, int rounds) {}

    private final Path directory;
    private final Sizes sizes;
    private final JsonArray entries = new JsonArray();
    private int pages;

    private EditorsProbe(Path directory, Sizes sizes) {
        this.directory = directory;
        this.sizes = sizes;
    }

    /** Runs the program. Arguments: the file to write, the two numbers of pages, the clients, the seconds to warm up, and the rounds. */
    public static void main(String[] arguments) throws Exception {
        int[] numbers = Stream.of(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
        Sizes sizes = new Sizes(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]);
        try (WorkingDirectory directory = new WorkingDirectory("crdt-editors")) {
            Files.writeString(
                    Path.of(arguments[0]), measure(directory.path(), sizes).toString());
        }
    }

    static JsonArray measure(Path directory, Sizes sizes) throws Exception {
        Contender.install(directory);
        EditorsProbe probe = new EditorsProbe(directory, sizes);
        for (int count : List.of(sizes.fewPages(), sizes.manyPages())) {
            probe.store(count);
            for (Contender contender : Contender.values()) {
                probe.serve(contender);
            }
        }
        return probe.entries;
    }

    private void store(int count) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(directory.resolve(Contender.PAGES));
        byte[] full = page(PARAGRAPHS);
        byte[] brief = page(1);
        for (; pages < count; pages++) {
            Files.write(folder.resolve("page-" + pages), pages < OPEN ? full : brief);
        }
        Contender.store(directory);
    }

    /* Each phrase is put before the last, so that it stays a piece of its own. */
    private static byte[] page(int paragraphs) {
        YDocument page = new YDocument(Integer.MAX_VALUE);
        for (int paragraph = 0; paragraph < paragraphs; paragraph++) {
            YText text =
                    page.xml("default").insertElement(paragraph, "paragraph").insertText(0);
            for (int phrase = 0; phrase < PHRASES; phrase++) {
                text.insert(0, "some words, " + phrase + ". ");
            }
        }
        return page.encode();
    }

    private void serve(Contender contender) throws Exception {
        try (ServerProcess server = contender.serve(directory)) {
            List<Client> readers = new ArrayList<>();
            for (int page = 0; page < OPEN; page++) {
                Client reader = server.connect(page, "page-" + page, due -> {}).join();
                reader.filled.get(2, TimeUnit.MINUTES); // y-websocket is "synced" before it has loaded the page
                readers.add(reader);
            }
            entries.add(Results.entry("editors-heap", pages, contender.name(), server.heap()));
            if (readers.stream().anyMatch(reader -> reader.paragraphs() != PARAGRAPHS)) {
                throw new IllegalStateException(contender + " has not served the whole page");
            }
            if (pages == sizes.manyPages()) {
                Typing typing = new Typing(server, sizes);
                time("editors-processor", contender, typing.run());
                time("editors-median", contender, typing.delays.getValueAtPercentile(50));
                time("editors-p99", contender, typing.delays.getValueAtPercentile(99));
            }
        }
    }

    private void time(String measure, Contender contender, long nanos) {
        entries.add(Results.time(measure, sizes.clients(), contender.name(), nanos));
    }
}
