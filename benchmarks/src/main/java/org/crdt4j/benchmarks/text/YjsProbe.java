// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.openjdk.jol.info.GraphLayout;

/**
 * Replays the recorded session in a {@code YDocument} and in Yjs, which take turns, and prints wall times and heap. Run it in the root of
 * the repository, with the number of rounds; it needs node and npm.
 */
public final class YjsProbe {

    private static final Path PACKAGES = Path.of("extensions", "crdt-yjs", "src", "test", "js");
    private static final Path PLACE = Path.of("benchmarks", "target", "yjs");
    private static final long CLIENT = 1;
    private static final int LOADS = 20;

    private final RecordedSession session = new RecordedSession();
    private final List<byte[]> updates = new ArrayList<>();
    private final byte[] saved;
    private final byte[] savedV2;

    private YjsProbe() throws IOException {
        session.read();
        YDocument typed = type(updates);
        saved = typed.encode();
        savedV2 = typed.encodeV2();
    }

    /** Takes the number of rounds. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        YjsProbe probe = new YjsProbe();
        Process node = startNode();
        try (PrintWriter out = new PrintWriter(node.getOutputStream(), true, StandardCharsets.UTF_8);
                BufferedReader in = node.inputReader(StandardCharsets.UTF_8)) {
            out.println(new Gson().toJson(Map.of("patches", probe.session.patches, "end", probe.session.end)));
            probe.compare(Integer.parseInt(arguments[0]), work -> {
                out.println(work);
                return Double.parseDouble(Objects.requireNonNull(in.readLine(), "node has failed"));
            });
        } finally {
            node.destroy();
        }
    }

    private interface Peer {
        double measure(String work) throws IOException;
    }

    private static Process startNode() throws IOException, InterruptedException {
        Files.createDirectories(PLACE);
        for (String file : List.of("package.json", "package-lock.json")) {
            Files.copy(PACKAGES.resolve(file), PLACE.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        try (InputStream script = Objects.requireNonNull(YjsProbe.class.getResourceAsStream("yjs-probe.js"))) {
            Files.copy(script, PLACE.resolve("yjs-probe.js"), StandardCopyOption.REPLACE_EXISTING);
        }
        if (command("npm", "ci", "--silent", "--prefer-offline", "--no-audit")
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("npm cannot install Yjs");
        }
        return command("node", "--expose-gc", "yjs-probe.js").start();
    }

    private static ProcessBuilder command(String... words) {
        return new ProcessBuilder(words).directory(PLACE.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /* The first round warms up; of the others the median counts. */
    private void compare(int rounds, Peer yjs) throws IOException {
        Map<String, Supplier<Double>> works = new LinkedHashMap<>();
        works.put("local", () -> millis(1, () -> text(type())));
        works.put("local with updates", () -> millis(1, () -> text(type(new ArrayList<>()))));
        works.put("stream", () -> millis(1, this::stream));
        works.put("load", () -> millis(LOADS, () -> text(load())));
        works.put("load version 2", () -> millis(LOADS, this::loadV2));
        works.put("stream into a replica", () -> millis(1, this::streamIntoAReplica));
        double[][] ours = new double[works.size()][rounds + 1];
        double[][] theirs = new double[works.size()][rounds + 1];
        List<String> names = List.copyOf(works.keySet());
        for (int round = 0; round <= rounds; round++) {
            for (int work = 0; work < names.size(); work++) {
                String name = names.get(work);
                ours[work][round] = Objects.requireNonNull(works.get(name)).get();
                theirs[work][round] =
                        name.endsWith("replica") ? theirs[names.indexOf("stream")][round] : yjs.measure(name);
            }
        }
        System.out.printf("%-28s %10s %10s %8s%n", "", "ours", "Yjs", "ratio");
        for (int work = 0; work < names.size(); work++) {
            print(names.get(work) + ", ms", median(ours[work]), median(theirs[work]));
        }
        print("heap typed, MB", megabytes(type()), yjs.measure("heap typed"));
        print("heap loaded, MB", megabytes(load()), yjs.measure("heap loaded"));
    }

    private static void print(String work, double ours, double theirs) {
        System.out.printf(Locale.ROOT, "%-28s %10.2f %10.2f %8.1f%n", work, ours, theirs, theirs / ours);
    }

    private static double median(double[] withWarmUp) {
        double[] sorted = Arrays.stream(withWarmUp).skip(1).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    private double millis(int times, Supplier<String> work) {
        System.gc();
        long start = System.nanoTime();
        for (int time = 0; time < times; time++) {
            session.check(work.get());
        }
        return (System.nanoTime() - start) / 1e6 / times;
    }

    private static double megabytes(YDocument document) {
        return GraphLayout.parseInstance(document).totalSize() / 1e6;
    }

    private static String text(YDocument document) {
        return document.text("paper").value();
    }

    private YDocument type() {
        return typeInto(new YDocument(CLIENT));
    }

    private YDocument type(List<byte[]> made) {
        YDocument document = new YDocument(CLIENT);
        document.onChange(change -> made.add(change.update()));
        return typeInto(document);
    }

    private YDocument typeInto(YDocument document) {
        YText text = document.text("paper");
        for (Recording.Patch patch : session.patches) {
            document.update(() -> {
                if (patch.deleted() > 0) {
                    text.delete(patch.position(), patch.deleted());
                }
                if (!patch.inserted().isEmpty()) {
                    text.insert(patch.position(), patch.inserted());
                }
            });
        }
        return document;
    }

    private String stream() {
        YDocument document = new YDocument();
        updates.forEach(document::apply);
        return text(document);
    }

    private String streamIntoAReplica() {
        try (Replica replica = Replica.builder("probe").open()) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "paper");
            updates.forEach(page::apply);
            return page.read(YjsProbe::text);
        }
    }

    private YDocument load() {
        YDocument document = new YDocument();
        document.apply(saved);
        return document;
    }

    private String loadV2() {
        YDocument document = new YDocument();
        document.applyV2(savedV2);
        return text(document);
    }
}
