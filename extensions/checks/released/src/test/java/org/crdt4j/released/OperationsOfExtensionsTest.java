// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.Test;

/** No extension lets an application make an operation that is never applied. The core has {@code UnappliedOperationsTest}. */
final class OperationsOfExtensionsTest {
    private static final Pattern BASE_TYPE = Pattern.compile("\\b(OpCrdt|KernelCrdt)<");

    @Test
    void operationBasedTypesOfExtensions_haveNoMutatorsThatAnApplicationCanCall() throws Exception {
        List<Class<?>> types = new ArrayList<>();
        for (PublishedModule module : PublishedModule.all()) {
            if (!module.name().equals("crdt-core") && !module.isKotlin()) {
                types.addAll(operationBasedTypesIn(module.sources().getFirst()));
            }
        }
        assertTrue(types.stream().anyMatch(type -> type.getPackageName().equals("org.crdt4j.yjs")), types::toString);
        assertEquals(
                List.of(),
                types.stream()
                        .filter(type -> Modifier.isPublic(type.getModifiers()))
                        .toList(),
                "Pass their operations through Preparation.note, and test each mutator as the core does.");
    }

    private static List<Class<?>> operationBasedTypesIn(Path sources) throws IOException, ClassNotFoundException {
        List<Class<?>> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (BASE_TYPE.matcher(Files.readString(file)).find()) {
                    String name = sources.relativize(file).toString().replace(File.separatorChar, '.');
                    Stream.of(Class.forName(name.replaceFirst("\\.java$", "")).getNestMembers())
                            .filter(OpCrdt.class::isAssignableFrom)
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    @Test
    void yjsDocument_appliesAllEditsOfAnUpdate_andRefusesOthers() {
        try (Replica replica = Replica.builder("eu").open()) {
            ReplicatedYDocument notes = ReplicatedYDocument.of(replica, "notes");
            notes.update(document -> {
                document.text("body").insert(0, "milk");
                document.text("body").insert(0, "tea, ");
            });
            assertThrows(
                    IllegalStateException.class,
                    () -> notes.read(document -> {
                        document.text("body").insert(0, "lost, ");
                        return 0;
                    }));
            assertEquals(
                    "tea, milk", notes.read(document -> document.text("body").toString()));
        }
    }
}
