// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.set.Elements;
import org.junit.jupiter.api.Test;

/** Records whose class files do not say that they are records, as after D8, and have lost further attributes, as after R8. */
final class RewrittenRecordsTest {

    public record Trip(
            String to, String from, @MergeAs(Kind.COUNTER) long seats, Set<Thread.State> states) {
        public Trip(String to) {
            this(to, "home", 0, Set.of());
        }
    }

    public record Empty() {}

    private static final Trip TRIP = new Trip("Cork", "Dublin", 3, Set.of());

    @Test
    void aValueHasTheSameBytes() throws Exception {
        Class<? extends Record> type = without(Trip.class, "Record");
        Record trip = tripOf(type, Set.of());
        Codec codec = Codec.builder().register(type, 100).build();
        byte[] bytes = codec.encode(Elements.format(), Elements.copyOf(List.of(trip)));

        assertFalse(type.isRecord());
        assertArrayEquals(
                Codec.builder()
                        .register(Trip.class, 100)
                        .build()
                        .encode(Elements.format(), Elements.copyOf(List.of(TRIP))),
                bytes);
        assertEquals(
                List.of(trip),
                List.copyOf(codec.decode(Elements.format(), bytes).all()));
        assertEquals(
                List.of("to", "from", "seats", "states"), List.copyOf(((Map<?, ?>) PlainValues.of(trip)).keySet()));
    }

    @Test
    void aDocumentHasTheSameFields() throws Exception {
        Class<? extends Record> type = without(Trip.class, "Record");
        Record trip = tripOf(type, Set.of(Thread.State.NEW));
        var document = Replica.builder("dublin").open().document("trip");
        document.write(trip);

        assertEquals(new Trip("Cork", "Dublin", 3, Set.of(Thread.State.NEW)), document.read(Trip.class));
        assertEquals(trip, document.read(type));
    }

    @Test
    void aRecordMayHaveNoComponents() throws IOException {
        Codec codec =
                Codec.builder().register(without(Empty.class, "Record"), 100).build();

        assertEquals(List.of(), codec.layouts().get(0).names());
    }

    @Test
    void aRecordWithoutTheNamesOfItsParametersIsRefused() throws IOException {
        assertRefused("no constructor has the names", without(Trip.class, "Record", "MethodParameters"));
    }

    @Test
    void aRecordWithoutTypeArgumentsIsRefused() throws IOException {
        assertRefused("states has no type arguments", without(Trip.class, "Record", "Signature"));
    }

    private static void assertRefused(String reason, Class<? extends Record> type) {
        for (IllegalArgumentException refusal : List.of(
                assertThrows(IllegalArgumentException.class, () -> Policy.of(type)),
                assertThrows(
                        IllegalArgumentException.class, () -> Codec.builder().register(type, 100)))) {
            assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
            assertTrue(refusal.getMessage().contains("-keep class"), refusal.getMessage());
        }
    }

    private static Record tripOf(Class<? extends Record> type, Set<Thread.State> states) throws Exception {
        return type.getConstructor(String.class, String.class, long.class, Set.class)
                .newInstance("Cork", "Dublin", 3, states);
    }

    /* The JVM ignores an attribute whose name it does not know. Without InnerClasses, the copy does not claim to be a part of this test. */
    private static Class<? extends Record> without(Class<?> record, String... attributes) throws IOException {
        String file;
        try (InputStream in = record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
            file = hidden(new String(in.readAllBytes(), ISO_8859_1), "InnerClasses");
        }
        for (String attribute : attributes) {
            file = hidden(file, attribute);
        }
        byte[] bytes = file.getBytes(ISO_8859_1);
        return new ClassLoader(record.getClassLoader()) {
            Class<?> define() {
                return defineClass(record.getName(), bytes, 0, bytes.length);
            }
        }.define().asSubclass(Record.class);
    }

    private static String hidden(String file, String attribute) {
        String length = "\0" + (char) attribute.length();
        return file.replace(length + attribute, length + "_" + attribute.substring(1));
    }
}
