// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.serializers.DefaultSerializers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;

/** The classes and the values of an application, as the jobs use them. */
final class Data {

    record Task(UUID id, String title, boolean done) {

        Task toggled() {
            return new Task(id, title, !done);
        }
    }

    record Profile(
            String name, String city, @MergeAs(Kind.COUNTER) int visits, Set<String> tags) {}

    record Poll(String question, @MergeByKey Map<String, String> answers) {}

    record Team(
            String name,
            @MergeByKey(valuesAs = Kind.DOCUMENT) Map<String, Task> tasks) {}

    record Board(String title, @MergeById("id") List<Task> tasks) {}

    record Chat(@MergeAs(Kind.LIST) List<String> lines) {}

    /** The number of different keys. */
    static final int KEYS = 20_000;

    private static final List<String> ALL_KEYS = IntStream.range(0, KEYS)
            .mapToObj(number -> "key-" + id(number).toString().substring(0, 8))
            .toList();
    private static final int PRIME = 7_919;

    private Data() {}

    static UUID id(int number) {
        return new UUID(number * 0x9E3779B97F4A7C15L, number);
    }

    static List<String> keys(int count) {
        return ALL_KEYS.subList(0, count);
    }

    /** Returns an index below a size. Successive turns visit all indexes, in a scattered order. */
    static int index(int turn, int size) {
        return Math.floorMod((long) turn * PRIME, size);
    }

    static String key(int turn, int size) {
        return ALL_KEYS.get(index(turn, size));
    }

    static Task task(int number) {
        return new Task(id(number), "task " + number, false);
    }

    static Board board(int size) {
        return new Board("board", IntStream.range(0, size).mapToObj(Data::task).toList());
    }

    static Profile profile(int number) {
        return new Profile("user " + number, "Galway", 3, Set.of("new", "mobile"));
    }

    /** Returns a serializer for the floors. */
    static Kryo kryo() {
        Kryo kryo = new Kryo();
        kryo.setRegistrationRequired(false);
        kryo.addDefaultSerializer(UUID.class, new DefaultSerializers.UUIDSerializer());
        return kryo;
    }

    static byte[] write(Kryo kryo, Object value) {
        try (Output output = new Output(4_096, -1)) {
            kryo.writeClassAndObject(output, value);
            return output.toBytes();
        }
    }
}
