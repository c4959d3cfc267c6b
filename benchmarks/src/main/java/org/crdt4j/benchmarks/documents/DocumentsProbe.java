// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.documents;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.support.WorkingDirectory;
import org.crdt4j.benchmarks.text.Recording;

/**
 * Replays, saves and loads recorded texts and a tree, in turns with Loro and Yjs. A time is the processor time of the whole process, and the
 * best of several turns.
 */
public final class DocumentsProbe {
    private static final String OURS = "OURS";
    private static final String LORO = "LORO";
    private static final String YJS = "YJS";

    /**
     * How much is measured.
     *
     * @param sessions the names of the recorded sessions
     * @param moves the moves in the tree, which has a tenth as many nodes
     * @param warmUp how long each job is repeated before the turns
     * @param turn how long each job is repeated in a turn
     * @param turns the number of turns
     */
    record Extent(List<String> sessions, int moves, Duration warmUp, Duration turn, int turns) {}

    /** A job of this library, and the name that {@code rivals.js} has for it. */
    private record Job(String measure, Runnable ours, String name) {}

    private record Place(String measure, String library) {}

    private final JsonArray entries = new JsonArray();
    private final Rivals rivals;
    private final Extent extent;

    private DocumentsProbe(Rivals rivals, Extent extent) {
        this.rivals = rivals;
        this.extent = extent;
    }

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Extent extent = new Extent(
                List.of(Recording.PAPER, Recording.PROGRAM), 100_000, Duration.ofSeconds(8), Duration.ofMillis(400), 5);
        try (WorkingDirectory directory = new WorkingDirectory("crdt-documents")) {
            Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(directory.path(), extent)));
        }
    }

    static JsonArray measure(Path directory, Extent extent) throws IOException, InterruptedException {
        try (Rivals rivals = new Rivals(directory)) {
            DocumentsProbe probe = new DocumentsProbe(rivals, extent);
            for (String name : extent.sessions()) {
                probe.text(Recording.read(name));
            }
            probe.tree(TreeMoves.of(extent.moves() / 10, extent.moves()));
            return probe.entries;
        }
    }

    private void text(Recording session) throws IOException {
        int size = session.patches().size();
        List<String> libraries = List.of(LORO, YJS);
        OurDocuments.SavedText saved = OurDocuments.save(session);
        entries.add(Results.entry("session-bytes", size, OURS, saved.state().length));
        for (String library : libraries) {
            entries.add(Results.entry("session-bytes", size, library, rivals.save(library, "text", session)));
        }
        compare(
                size,
                libraries,
                new Job("session-replay", () -> OurDocuments.replay(session), "replay"),
                new Job("session-events", () -> OurDocuments.replayAsEvents(session), "replayAsEvents"),
                new Job("session-load", () -> OurDocuments.load(saved, session), "load"),
                new Job("session-merge", () -> OurDocuments.loadAndMerge(saved, session), "loadAndMerge"));
    }

    private void tree(TreeMoves moves) throws IOException {
        int size = moves.moved().size();
        byte[] saved = OurDocuments.saveTree(moves);
        entries.add(Results.entry("moved-tree-bytes", size, OURS, saved.length));
        entries.add(Results.entry("moved-tree-bytes", size, LORO, rivals.save(LORO, "tree", moves)));
        compare(size, List.of(LORO), new Job("moved-tree-load", () -> OurDocuments.loadTree(saved, moves), "load"));
    }

    /* Each turn has all jobs. They share most of their code, so a job that had its turns first would pay for the compiler alone. */
    private void compare(int size, List<String> libraries, Job... jobs) throws IOException {
        Map<Place, Work> works = new LinkedHashMap<>();
        for (Job job : jobs) {
            works.put(new Place(job.measure(), OURS), OurDocuments.timed(job.ours()));
            libraries.forEach(
                    library -> works.put(new Place(job.measure(), library), rivals.work(library, job.name())));
        }
        Map<Place, Long> best = new LinkedHashMap<>();
        for (int turn = 0; turn <= extent.turns(); turn++) {
            for (Map.Entry<Place, Work> work : works.entrySet()) {
                long time = work.getValue().repeatFor(turn == 0 ? extent.warmUp() : extent.turn());
                best.merge(work.getKey(), time, Math::min);
            }
        }
        best.forEach((place, time) -> entries.add(Results.time(place.measure(), size, place.library(), time)));
    }
}
