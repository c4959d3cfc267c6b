// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A public package is exported, an inner one never. */
@Tag("slow")
final class ModuleExportsTest {
    private static final Set<String> INNER = Set.of(
            "org.crdt4j.internal",
            "org.crdt4j.forms",
            "org.crdt4j.hooks",
            "org.crdt4j.reports",
            "org.crdt4j.serial.instances",
            "org.crdt4j.codec.kryo",
            "org.crdt4j.platform",
            "org.crdt4j.threads");

    @Test
    void exports_areThePackagesWithPublicTypesButTheInnerOnes() throws IOException, ClassNotFoundException {
        Set<String> expected = CoreClasses.publicTypes().stream()
                .map(Class::getPackageName)
                .filter(name -> !INNER.contains(name) && !name.startsWith("org.crdt4j.replica."))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(expected, exportsOfTheModule());
    }

    private static Set<String> exportsOfTheModule() throws IOException {
        try (InputStream bytes = Files.newInputStream(Path.of("target", "classes", "module-info.class"))) {
            return ModuleDescriptor.read(bytes).exports().stream()
                    .filter(export -> !export.isQualified())
                    .map(ModuleDescriptor.Exports::source)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
