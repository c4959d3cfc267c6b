// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.scale;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.openjdk.jol.info.GraphLayout;

/** Heap and bytes of a replica with many objects, and the time for a new replica to receive them. */
public final class ReplicaProbe {

    private static final int OF_A_KIND = 9_999;
    private static final int BOOTSTRAPS = 3;

    private final JsonArray entries = new JsonArray();

    private ReplicaProbe() {}

    /** Runs the program. Arguments: the file to write, the sizes. */
    public static void main(String[] arguments) throws IOException {
        ReplicaProbe probe = new ReplicaProbe();
        probe.kinds();
        for (String size : List.of(arguments).subList(1, arguments.length)) {
            probe.size(Integer.parseInt(size));
        }
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(probe.entries));
    }

    private void size(int size) {
        try (OurObjects ours = new OurObjects(size)) {
            bytes(ours.replica(), ours::change, size);
            bootstrap(ours.replica(), size);
        }
    }

    private void bytes(Replica replica, IntConsumer changes, int size) {
        ours("object-digest-bytes", size, replica.digest().length);
        VersionVector before = replica.version();
        changes.accept(10);
        ours("object-ten-bytes", size, total(replica.deltasSince(before)));
    }

    private void ours(String measure, int size, long bytes) {
        entries.add(Results.entry(measure, size, Cell.OURS, bytes));
    }

    private static long total(List<byte[]> messages) {
        return messages.stream().mapToLong(message -> message.length).sum();
    }

    private void bootstrap(Replica replica, int size) {
        long[] nanoseconds = new long[BOOTSTRAPS];
        long bytes = 0;
        for (int run = 0; run < BOOTSTRAPS; run++) {
            try (Replica fresh = Replica.builder("new").open()) {
                long start = System.nanoTime();
                List<byte[]> messages = replica.deltasSince(fresh.version());
                messages.forEach(fresh::receive);
                nanoseconds[run] = System.nanoTime() - start;
                bytes = total(messages);
                if (!fresh.version().equals(replica.version())) {
                    throw new IllegalStateException("the new replica is not complete");
                }
            }
        }
        Arrays.sort(nanoseconds);
        entries.add(Results.time("object-bootstrap", size, Cell.OURS, nanoseconds[BOOTSTRAPS / 2]));
        ours("object-bootstrap-bytes", size, bytes);
    }

    /* One type of object at a time, measured by JOL: the object with its name and value, and its share of the replica's common data. */
    private void kinds() {
        List<String> measures = List.of("object-register-heap", "object-counter-heap", "object-set-heap");
        for (int kind = 0; kind < measures.size(); kind++) {
            try (Replica replica = Replica.builder("kind").open()) {
                long before = heapWithMore(replica, kind, 0);
                long after = heapWithMore(replica, kind, OF_A_KIND);
                ours(measures.get(kind), 0, (after - before) / OF_A_KIND);
            }
            long plain = GraphLayout.parseInstance(PlainObjects.ofAKind(kind, OF_A_KIND))
                    .totalSize();
            entries.add(Results.entry(measures.get(kind), 0, Cell.FLOOR, plain / OF_A_KIND));
        }
    }

    /* Called twice, since the first objects also fill the buffer of recent events, which has a fixed size. */
    private static long heapWithMore(Replica replica, int kind, int first) {
        for (int i = first; i < first + OF_A_KIND; i++) {
            OurObjects.make(replica, 3 * i + kind);
        }
        replica.digest();
        return GraphLayout.parseInstance(replica).totalSize();
    }
}
