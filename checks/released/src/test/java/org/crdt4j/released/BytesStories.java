// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Programs whose bytes are damaged, or read by another version of a class. */
public final class BytesStories implements Stories {
    private final AnyMembers members = new MembersProgram();

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.of(
                "saved bytes with a changed letter", this::changedLetter,
                "saved bytes after swapped components",
                        () -> members.load("swapped", members.write("first").get(0)),
                "snapshot after swapped components",
                        () -> members.restore("swapped", members.write("first").get(1)),
                "saved bytes after an undeclared rename",
                        () -> members.load("renamed", members.write("first").get(0)),
                "deltas after swapped components",
                        () -> {
                            List<byte[]> bytes = members.write("first");
                            return members.receive("swapped", bytes.subList(2, bytes.size()));
                        });
    }

    private String changedLetter() {
        String saved = new String(members.write("first").get(0), ISO_8859_1);
        return members.load("first", saved.replace("Ann", "Anl").getBytes(ISO_8859_1));
    }
}
