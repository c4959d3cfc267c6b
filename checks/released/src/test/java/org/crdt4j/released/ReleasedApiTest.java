// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each break of the API of the last release is listed with its reason, and nothing becomes public by accident.
 *
 * <p>{@code api/VERSION} has the API of the last release, and {@code api/MODULE.txt} lists today's. {@code -Dapi=record} rewrites the lists.
 * Neither has what is {@code @InternalApi}.
 */
class ReleasedApiTest {
    private static final Path API = Path.of("api");
    private static final Path RELEASED = API.resolve(ReleasedVersion.last().toString());
    private static final String COMMAND = System.getProperty("api", "");

    static List<PublishedModule> modules() throws IOException {
        return PublishedModule.all();
    }

    @Test
    void breaksOfTheReleasedApi_areTheListedOnes() throws Exception {
        Set<String> breaks = new TreeSet<>();
        for (PublishedModule module : modules()) {
            Path jar = RELEASED.resolve(module.name() + ".jar");
            if (Files.exists(jar)) {
                byte[] released = Files.readAllBytes(jar);
                byte[] today = PromisedApi.of(module.api());
                breaks.addAll(ApiBreaks.between(released, today));
                breaks.addAll(ApiBreaks.ofSealedTypes(released, today));
            }
        }
        Set<String> listed = ListedDifferences.ofApi().keySet();
        assertTrue(
                breaks.equals(listed),
                () -> "Break a program only where users gain, and list each break in api/allowed.txt of this module:"
                        + onlyIn(breaks, listed, "not listed: ") + onlyIn(listed, breaks, "listed, but no break: "));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void todaysApi_isRecorded(PublishedModule module) throws Exception {
        Path file = API.resolve(module.name() + ".txt");
        byte[] promised = PromisedApi.of(module.api());
        List<String> today = ApiListing.of(promised);
        if (COMMAND.equals("record")) {
            Files.writeString(file, String.join("\n", today) + "\n");
        }
        String advice =
                "\nIf that is meant to be published, run: mvn test -pl extensions/checks/released -am '-Dtest=ReleasedApi*Test' -Dapi=record";
        assertTrue(Files.exists(file), module + " is not recorded." + advice);
        List<String> recorded = Files.readAllLines(file);
        assertTrue(
                recorded.equals(today),
                () -> "The API of " + module + " differs from " + file + ":" + onlyIn(recorded, today, "- ")
                        + onlyIn(today, recorded, "+ ") + advice);
    }

    @Test
    void releasedModules_areStillPublished() throws IOException {
        List<String> published =
                modules().stream().map(module -> module.name() + ".jar").toList();
        try (Stream<Path> jars = Files.list(RELEASED)) {
            jars.forEach(
                    jar -> assertTrue(published.contains(jar.getFileName().toString()), jar + " is not published"));
        }
    }

    private static String onlyIn(Collection<String> lines, Collection<String> others, String sign) {
        Set<String> only = new TreeSet<>(lines);
        others.forEach(only::remove);
        return only.stream().map(line -> "\n" + sign + line).collect(Collectors.joining());
    }
}
