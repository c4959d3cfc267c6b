// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Writes the samples into a file for each serializer, or checks such files. Its arguments are write or check, a folder, a seed and serializers. */
final class SampleFiles {

    private SampleFiles() {}

    public static void main(String[] arguments) throws IOException {
        long seed = Long.parseLong(arguments[2]);
        for (String host : List.of(arguments).subList(3, arguments.length)) {
            Path file = Path.of(arguments[1], host + ".gz");
            if (arguments[0].equals("write")) {
                write(file, Host.named(host), seed);
            } else {
                check(file, Host.named(host), seed);
            }
        }
    }

    private static void write(Path file, Host host, long seed) throws IOException {
        try (var out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            for (Sample sample : Sample.all(seed)) {
                byte[] bytes = host.write().apply(sample.instance());
                out.writeUTF(sample.name());
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            out.writeUTF("");
        }
    }

    /* The file of a release lacks the types that were added later. */
    static void check(Path file, Host host, long seed) throws IOException {
        List<Sample> samples = Sample.all(seed);
        Map<String, Iterator<Sample>> byName = new HashMap<>();
        try (var in = new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
            for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
                Sample sample = byName.computeIfAbsent(
                                name,
                                wanted -> samples.stream()
                                        .filter(each -> each.name().equals(wanted))
                                        .iterator())
                        .next();
                try {
                    sample.check().accept(host.read().apply(in.readNBytes(in.readInt())));
                    sample.check().accept(host.copy().apply(sample.instance()));
                } catch (RuntimeException | AssertionError failure) {
                    throw new AssertionError(name + " in " + file.getFileName() + " with the seed " + seed, failure);
                }
            }
        }
        assertFalse(byName.isEmpty());
    }
}
