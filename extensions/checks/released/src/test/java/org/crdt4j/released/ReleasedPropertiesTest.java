// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications set the properties of the Spring Boot starter by name, and Spring ignores a name that it does not know. */
final class ReleasedPropertiesTest {
    private static final String METADATA = "META-INF/spring-configuration-metadata.json";
    private static final String STARTER = "crdt4j-spring-boot-starter";

    @Test
    @Tag("slow")
    void releasedProperties_areStillThere() throws IOException {
        try (ZipFile jar = new ZipFile(ReleasedVersion.last().jar(STARTER).toFile())) {
            Set<String> gone = names(jar.getInputStream(jar.getEntry(METADATA)));
            assertFalse(gone.isEmpty());
            for (URL today : Collections.list(getClass().getClassLoader().getResources(METADATA))) {
                gone.removeAll(names(today.openStream()));
            }
            assertEquals(Set.of(), gone, "released properties that are gone");
        }
    }

    private static Set<String> names(InputStream metadata) throws IOException {
        try (metadata) {
            return Pattern.compile("\"name\"\\s*:\\s*\"(.+?)\"")
                    .matcher(new String(metadata.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(match -> match.group(1))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
