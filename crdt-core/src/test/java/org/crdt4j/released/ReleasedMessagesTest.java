// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The very messages of a release, kept as bytes: digests, pushes, rows and whole states of all types. They may still be under way, or stored
 * by an application, when today's version receives them. Never change the files; {@link #write} says how they came about.
 */
@Tag("thresholds")
final class ReleasedMessagesTest {
    private static final String MESSAGES = "-messages.bin";
    private static final String VALUES = "-messages.txt";

    /** Takes the file for the messages, and prints the values that they give. */
    public static void main(String[] arguments) throws IOException {
        byte[] messages = write(ReplicaProgram::new);
        Files.write(Path.of(arguments[0]), messages);
        System.out.print(valuesAfter(messages));
    }

    @ParameterizedTest
    @EnumSource
    void today_receivesThemWithEqualValues(ReleasedVersion release) throws IOException {
        assertEquals(
                new String(resource(release + VALUES), StandardCharsets.UTF_8),
                valuesAfter(resource(release + MESSAGES)));
    }

    @ParameterizedTest
    @LiveReleases
    void theRelease_stillWritesThem(ReleasedVersion release) throws Exception {
        assertArrayEquals(
                resource(release + MESSAGES), write(() -> release.start(AnyReplica.class, ReplicaProgram.class)));
    }

    /** What a released replica sends to another one: pushes, then what it takes until both have the same, then everything. */
    private static byte[] write(Supplier<AnyReplica> replicas) throws IOException {
        AnyReplica sender = replicas.get();
        AnyReplica receiver = replicas.get();
        sender.open(1);
        receiver.open(2);
        sender.changeEveryType("eu");
        receiver.changeEveryType("us");
        List<byte[]> messages = new ArrayList<>(sender.pushes());
        messages.addAll(Conversation.between(sender, receiver));
        sender.add("set", "late");
        messages.addAll(Conversation.between(sender, receiver));
        messages.addAll(sender.everything());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (byte[] message : messages) {
            out.writeInt(message.length);
            out.write(message);
        }
        return bytes.toByteArray();
    }

    private static List<byte[]> read(byte[] messages) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(messages));
        List<byte[]> read = new ArrayList<>();
        while (in.available() > 0) {
            read.add(in.readNBytes(in.readInt()));
        }
        return read;
    }

    private static String valuesAfter(byte[] messages) throws IOException {
        AnyReplica replica = new ReplicaProgram();
        replica.open(3);
        for (byte[] message : read(messages)) {
            replica.receive(message);
        }
        return replica.valuesOfEveryType().entrySet().stream()
                .map(entry -> entry.getKey() + " = " + entry.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream bytes = ReleasedMessagesTest.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(bytes, name).readAllBytes();
        }
    }
}
