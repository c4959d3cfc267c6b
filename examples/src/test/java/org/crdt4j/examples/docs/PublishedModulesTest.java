// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each module is either published with all its parts, or excluded from releases; pages name the version of the POM. */
final class PublishedModulesTest {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();
    private static final String BOM = "tools/crdt4j-bom";
    private static final List<String> PLUGINS =
            List.of("flatten-maven-plugin", "maven-source-plugin", "maven-javadoc-plugin");

    @Test
    void modules_arePublishedWholeOrNotAtAll() throws IOException {
        String parent = pom("");
        List<String> kept = all("<excludeArtifact>([^<]+)</excludeArtifact>", parent);
        Set<String> published = new TreeSet<>();
        List<String> complaints = new ArrayList<>();
        for (String module : all("<module>([^<]+)</module>", parent)) {
            String pom = pom(module);
            String artifact = all("</parent>\\s*<artifactId>([^<]+)<", pom).get(0);
            if (!kept.contains(artifact) && !module.equals(BOM)) {
                published.add(artifact);
                boolean isKotlin = Files.isDirectory(REPOSITORY.resolve(module).resolve("src/main/kotlin"));
                PLUGINS.stream()
                        .map(plugin -> isKotlin ? plugin.replace("maven-javadoc", "dokka-maven") : plugin)
                        .filter(plugin -> !pom.contains("<artifactId>" + plugin + "</artifactId>"))
                        .forEach(plugin -> complaints.add(module + " lacks the " + plugin));
            }
        }
        assertEquals(List.of(), complaints);
        assertTrue(published.contains("crdt-core"), () -> "published: " + published);
        assertEquals(
                published, new TreeSet<>(all("<artifactId>(crdt(?!4j-parent|4j-bom)[^<]+)</artifactId>", pom(BOM))));
    }

    @Test
    void pages_nameTheVersionOfThePom() throws IOException {
        String version = all("<artifactId>crdt4j-parent</artifactId>\\s*<version>([^<]+)<", pom(""))
                .get(0);
        for (String page : List.of(
                "README.md", "docs/tutorial.md", "docs/tutorial-offline.md", "docs/integrations/spring-boot.md")) {
            String text = Files.readString(REPOSITORY.resolve(page));
            Set<String> named = new TreeSet<>(all("<artifactId>crdt[^<]+</artifactId>\\s*<version>([^<]+)<", text));
            named.addAll(all("org\\.crdt4j:crdt-[a-z]+:([^\"]+)\"", text));
            assertEquals(Set.of(version), named, page);
        }
    }

    @Test
    void installCommand_buildsThePublishedModules() throws IOException {
        String parent = pom("");
        for (String page : List.of("README.md", "docs/tutorial.md")) {
            String text = Files.readString(REPOSITORY.resolve(page));
            assertEquals(List.of("quickly"), all("mvn install -D(\\w+)(?:`| +#)", text), page);
        }
        assertTrue(parent.contains("<name>quickly</name>"), "no profile is activated by -Dquickly");

        List<String> unpublished = all("<excludeArtifact>([^<]+)</excludeArtifact>", parent);
        List<String> built = all("<module>([^<]+)</module>", parent.substring(0, parent.indexOf("<profiles>")));
        for (String module : all("<module>([^<]+)</module>", parent)) {
            String artifact =
                    all("</parent>\\s*<artifactId>([^<]+)<", pom(module)).get(0);
            assertEquals(!unpublished.contains(artifact), built.contains(module), module);
        }
    }

    private static String pom(String module) throws IOException {
        return Files.readString(REPOSITORY.resolve(module).resolve("pom.xml"));
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
