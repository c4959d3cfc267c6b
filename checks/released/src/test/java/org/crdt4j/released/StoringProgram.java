// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * Writes the directories and exports in the test resources, for the {@link Recorder}. It takes a kind, a directory and the classes of the
 * workloads. With a kind that begins with {@code read}, it prints the values of a directory. 0.1.0 ran it without workloads, and later
 * releases with all three.
 */
final class StoringProgram {
    private static final int CHECKPOINT = 100;
    private static final int CHANGES = 150;

    /** So small that objects of a moderate size are stored in pieces. */
    private static final Codec SMALL_MESSAGES = Codec.builder()
            .limits(Limits.defaults().withMaxValueBytes(1_024).withMaxMessageBytes(8_192))
            .build();

    private final Subjects subjects;
    private final Random random = new Random(0);

    StoringProgram(List<String> workloads) {
        subjects = new Subjects(workloads);
    }

    ReplicaBuilder replica(String name, String kind) {
        ReplicaBuilder builder = subjects.register(EveryType.replica(name));
        return kind.endsWith("pieces") ? builder.codec(SMALL_MESSAGES) : builder;
    }

    Replica open(Path directory, String kind) {
        return replica("stored", kind).storage(DurableStorage.open(directory)).open();
    }

    /** Returns the value of each object as text, by its name. */
    Map<String, String> values(Replica replica) {
        Map<String, String> values = new TreeMap<>(EveryType.values(replica));
        values.putAll(subjects.values(replica));
        return values;
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[1]);
        if (arguments[0].equals("tear")) {
            tear(directory);
        } else {
            new StoringProgram(List.of(arguments).subList(2, arguments.length)).run(arguments[0], directory);
        }
    }

    private void run(String kind, Path directory) {
        Replica replica = open(directory, kind);
        switch (kind) {
            case "clean" -> write(replica);
            case "crashed" -> {
                write(replica);
                Runtime.getRuntime().halt(0);
            }
            case "generations" -> {
                write(replica);
                replica.checkpoint();
                EveryType.change(replica, "us");
                change(replica, CHANGES);
                replica.checkpoint();
                change(replica, CHANGES);
                replica.set("txset").add("after the checkpoints");
                Runtime.getRuntime().halt(0);
            }
            case "compacted" -> {
                write(replica);
                compact(replica);
                replica.checkpoint();
                change(replica, CHANGES);
                compact(replica);
            }
            case "killed" -> {
                subjects.fill(replica);
                for (int i = 1; ; i++) {
                    replica.counter("counter").increment();
                    replica.set("set").add("element-" + i % CHECKPOINT);
                    change(replica, 1);
                    System.out.println(i);
                    if (i % CHECKPOINT == 0) {
                        replica.checkpoint();
                    }
                }
            }
            case "pieces" -> {
                writePieces(replica);
                Runtime.getRuntime().halt(0);
            }
            case "export" -> replica.exportTo(directory.resolveSibling("export.bin"));
            default -> values(replica).forEach((name, value) -> System.out.println(name + " = " + value));
        }
        replica.close();
    }

    /** Stores changes of its own and concurrent ones of a peer, which arrive as pushes and as rows. */
    private void write(Replica replica) {
        EveryType.change(replica, "eu");
        if (subjects.all().isEmpty()) {
            return;
        }
        subjects.fill(replica);
        try (Replica peer = replica("peer", "").open()) {
            values(peer);
            replica.deltasSince(peer.version()).forEach(peer::receive);
            change(replica, CHANGES);
            change(peer, CHANGES);
            peer.deltasSince(replica.version()).forEach(replica::receive);
            peer.onPush(replica::receive);
            change(peer, CHANGES);
        }
        var deleted = replica.operations("op grow", OpGrowOnlyCounter.type());
        deleted.delete();
        deleted.update(counter -> counter.increment(1_000));
    }

    /** Texts and counters drop in the second pass what they have found in the first. Needs 0.3.0. */
    private static void compact(Replica replica) {
        replica.compact();
        replica.compact(List.of(replica.version()));
        replica.compact(List.of(replica.version()));
    }

    /** Leaves pieces of its own objects in the snapshot, and those of a peer's object in the journal. */
    private void writePieces(Replica replica) {
        try (Replica peer = replica("peer", "pieces").open()) {
            for (int i = 0; i < 1_500; i++) {
                replica.set("set").add("element-" + i);
                replica.text("text").insert(random.nextInt(replica.text("text").length() + 1), "word " + i);
                replica.mapOf("nested maps", LastWriterWinsMap.type())
                        .update("large", map -> map.put(random.nextInt(), 1));
                peer.set("large set").add("element-" + i);
            }
            replica.checkpoint();
            Conversation.between(
                    replica.digest(),
                    message -> replies(replica, message),
                    peer.digest(),
                    message -> replies(peer, message));
        }
    }

    private static List<byte[]> replies(Replica replica, byte[] message) {
        List<byte[]> replies = new ArrayList<>();
        replica.receive(message).replies().forEachRemaining(replies::add);
        return replies;
    }

    private void change(Replica replica, int changes) {
        for (int change = 0; change < changes && !subjects.all().isEmpty(); change++) {
            subjects.change(replica, replica::update, random);
        }
    }

    /** Removes the end of the last record, as if the power had failed while it was written. */
    private static void tear(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            Path journal = files.filter(file -> file.getFileName().toString().startsWith("journal"))
                    .max(Path::compareTo)
                    .orElseThrow();
            try (RandomAccessFile file = new RandomAccessFile(journal.toFile(), "rw")) {
                byte[] bytes = new byte[(int) file.length()];
                file.readFully(bytes);
                int end = bytes.length;
                while (bytes[end - 1] == 0) {
                    end--;
                }
                file.seek(end - 4);
                file.write(new byte[4]);
            }
        }
    }
}
