// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.crdt4j.testing.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An IDE gives a source folder to only one module. docs/internals/testing.md explains the exceptions. */
@Tag("slow")
final class SourceFoldersTest {
    private static final Pattern SOURCE = Pattern.compile(
            "<(?:source|sourceDir|sourceDirectory|testSourceDirectory)>(?:\\$\\{project.basedir}/)?(.+?)<");

    @Test
    void modules_compileOnlyTheirOwnFolders() throws IOException {
        Set<String> foreign = new TreeSet<>();
        for (Path module : Repository.modules()) {
            SOURCE.matcher(Files.readString(module.resolve("pom.xml")))
                    .results()
                    .map(match -> match.group(1))
                    .filter(folder -> !folder.startsWith("src/"))
                    .forEach(folder -> foreign.add(module.getFileName() + ": " + folder));
        }
        Set<String> expected = new TreeSet<>(Set.of("crdt-core: ../tools/laws/src/main/java"));
        if (Repository.hasExtensions()) {
            expected.addAll(Set.of(
                    "crdt-testkit: ${further.sources}",
                    "spring-boot-3: ../../crdt4j-spring-boot-starter/src/test-support/java",
                    "spring-boot-3: ../../crdt4j-spring-boot-starter/src/test/java",
                    "spring-boot-3: ../spring-jpa/src/test/java",
                    "spring-modes-3: ../spring-modes/src/test/java"));
        }
        assertEquals(expected, foreign);
    }
}
