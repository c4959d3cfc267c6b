// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.editors;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;

/**
 * Measures the heap of each server with few and with many stored pages, its load and delays while many clients type, and the processor time of a
 * keystroke. It needs Node.js and npm. The 20 open pages have 50 paragraphs; the others have one, so that storing them takes seconds.
 */
public final class EditorsProbe {

    private static final int OPEN = 20;
    private static final int PARAGRAPHS = 50;
    private static final int PHRASES = 16;
    private static final int WARM_UP = 30;
    private static final int CROWD = 100;

    /** The stored pages at first and later, the clients (a multiple of five), their warm-up, their measured rounds, and the keystrokes of a cold start. */
    record Sizes(int fewPages, int manyPages, int clients, int warmUpSeconds, int rounds, int keystrokes) {}

    private final Path directory;
    private final Sizes sizes;
    private final JsonArray entries = new JsonArray();
    private int pages;

    private EditorsProbe(Path directory, Sizes sizes) {
        this.directory = directory;
        this.sizes = sizes;
    }

    /** Runs the program. Arguments: the file to write, the two numbers of pages, the clients, the seconds to warm up, the rounds, and the keystrokes. */
    public static void main(String[] arguments) throws Exception {
        int[] numbers = Stream.of(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
        Path directory = Files.createTempDirectory("crdt-editors");
        try {
            Sizes sizes = new Sizes(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4], numbers[5]);
            Files.writeString(Path.of(arguments[0]), measure(directory, sizes).toString());
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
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
        if (sizes.keystrokes() > 0) {
            for (Contender contender : Contender.values()) {
                probe.keystrokes(contender);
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
            entries.add(Results.entry(Measure.EDITORS_HEAP, pages, contender.name(), server.heap()));
            if (readers.stream().anyMatch(reader -> reader.paragraphs() != PARAGRAPHS)) {
                throw new IllegalStateException(contender + " has not served the whole page");
            }
            if (pages == sizes.manyPages()) {
                Typing typing = new Typing(server, sizes);
                time(Measure.EDITORS_PROCESSOR, contender, typing.run());
                time(Measure.EDITORS_MEDIAN, contender, typing.delays.getValueAtPercentile(50));
                time(Measure.EDITORS_P99, contender, typing.delays.getValueAtPercentile(99));
            }
        }
    }

    /* A new process, whose first keystrokes show the work of the JIT compiler. */
    private void keystrokes(Contender contender) throws Exception {
        try (ServerProcess server = contender.serve(directory)) {
            Keystrokes keystrokes = new Keystrokes(server);
            int count = sizes.keystrokes();
            entries.add(Results.time(Measure.EDITORS_COLD, 2, contender.name(), keystrokes.type(2, count)));
            keystrokes.type(2, WARM_UP * count);
            entries.add(Results.time(Measure.EDITORS_KEYSTROKE, 2, contender.name(), keystrokes.type(2, 5 * count)));
            keystrokes.type(CROWD, count);
            entries.add(
                    Results.time(Measure.EDITORS_KEYSTROKE, CROWD, contender.name(), keystrokes.type(CROWD, count)));
        }
    }

    private void time(Measure measure, Contender contender, long nanos) {
        entries.add(Results.time(measure, sizes.clients(), contender.name(), nanos));
    }
}
