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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    @ParameterizedTest
    @EnumSource
    void today_receivesThemWithEqualValues(ReleasedVersion release) throws IOException {
        AnyReplica replica = new ReplicaProgram();
        replica.open(3);
        for (byte[] message : read(resource(release + MESSAGES))) {
            replica.receive(message);
        }
        assertEquals(new String(resource(release + VALUES), StandardCharsets.UTF_8), text(replica));
    }

    @ParameterizedTest
    @LiveReleases
    void theRelease_stillWritesThem(ReleasedVersion release) throws Exception {
        assertArrayEquals(resource(release + MESSAGES), write(release));
    }

    /** What a released replica sends to another one: pushes, then what it takes until both have the same, then everything. */
    private static byte[] write(ReleasedVersion release) throws IOException {
        AnyReplica sender = release.start(AnyReplica.class, ReplicaProgram.class);
        AnyReplica receiver = release.start(AnyReplica.class, ReplicaProgram.class);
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

    private static String text(AnyReplica replica) {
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
