// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.portability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The jars of a client use nothing that Android lacks at API 26, except in the places that adapters.txt lists. */
final class AndroidApiTest {

    /** One class of each jar. */
    private static final List<String> JARS = List.of(
            "org.crdt4j.replica.Replica",
            "org.crdt4j.spaces.Spaces",
            "org.crdt4j.android.OkHttpNetwork",
            "org.crdt4j.kotlin.FlowsKt");

    private static final List<String> ADAPTERS = Lines.of("adapters.txt");
    private static final List<Finding> FINDINGS = new ArrayList<>();
    private static AndroidApi api;

    @BeforeAll
    static void scanTheJars() throws ClassNotFoundException, IOException, URISyntaxException {
        api = new AndroidApi();
        for (String name : JARS) {
            Class<?> type = Class.forName(name, false, AndroidApiTest.class.getClassLoader());
            Path location = Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(location)) {
                scan(location);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(location)) {
                    scan(jar.getPath("/"));
                }
            }
        }
    }

    private static void scan(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("org"))) {
            List<Path> classes =
                    files.filter(file -> file.toString().endsWith(".class")).toList();
            assertFalse(classes.isEmpty(), root + " has no classes");
            for (Path file : classes) {
                FINDINGS.addAll(ClassScan.of(Files.readAllBytes(file), api));
            }
        }
    }

    @Test
    void onlyAdaptersUseWhatAndroidLacks() {
        String forbidden = FINDINGS.stream()
                .filter(finding -> ADAPTERS.stream().noneMatch(finding::isAllowedBy))
                .map(Finding::explain)
                .sorted()
                .collect(Collectors.joining("\n"));
        assertTrue(forbidden.isEmpty(), "Android lacks these at API 26:\n" + forbidden + "\n");
    }

    @Test
    void everyAdapterIsNeeded() {
        List<String> unused = ADAPTERS.stream()
                .filter(adapter -> FINDINGS.stream().noneMatch(finding -> finding.isAllowedBy(adapter)))
                .toList();
        assertEquals(List.of(), unused, "remove these lines from adapters.txt");
    }

    @Test
    void eachKindOfUseIsFound() throws IOException {
        assertEquals(
                Set.of(
                        "call java.lang.Class.isHidden()Z",
                        "inheritedCall " + Future.class.getName() + ".completeAsync(Ljava.util.function.Supplier;)"
                                + "Ljava.util.concurrent.CompletableFuture;",
                        "overload java.util.Arrays.equals([BII[BII)Z",
                        "methodReference java.lang.String.lines()Ljava.util.stream.Stream;",
                        "pattern a regular expression with \\p{Is...}",
                        "lambda java.time.InstantSource",
                        "parameter java.lang.System$Logger",
                        "upcastToMissingType java.util.random.RandomGenerator",
                        "upcast java.lang.StringBuilder as java.lang.Comparable"),
                findingsOfExamples().stream()
                        .map(finding -> finding.place().replaceFirst(".*#", "") + " " + finding.missing())
                        .collect(Collectors.toSet()));
    }

    @Test
    void aFindingSaysWhatToUseInstead() {
        assertEquals(
                "a.B#c uses java.lang.System$Logger: use org.crdt4j.platform.Logger.named(name)",
                new Finding("a.B#c", "java.lang.System$Logger").explain());
    }

    private static Set<Finding> findingsOfExamples() throws IOException {
        try (InputStream in = Examples.class.getResourceAsStream("AndroidApiTest$Examples.class")) {
            return ClassScan.of(Objects.requireNonNull(in).readAllBytes(), api);
        }
    }

    static final class Future extends CompletableFuture<String> {}

    /** These methods are only scanned. */
    static final class Examples {

        boolean call(Class<?> type) {
            return type.isHidden();
        }

        CompletableFuture<String> inheritedCall(Future future) {
            return future.completeAsync(() -> "");
        }

        boolean overload(byte[] bytes) {
            return Arrays.equals(bytes, 0, 1, bytes, 1, 2);
        }

        Function<String, Stream<String>> methodReference() {
            return String::lines;
        }

        boolean pattern(String text) {
            return text.matches("\\p{IsLatin}");
        }

        Object lambda() {
            return new HybridClock(() -> Instant.EPOCH);
        }

        void parameter(System.Logger[] loggers) {}

        Object upcastToMissingType(SecureRandom random) {
            return ReplicaId.random(random);
        }

        Comparable<StringBuilder> upcast(StringBuilder text) {
            return text;
        }

        List<String> desugared() {
            return List.of("a").stream().map(String::strip).toList();
        }
    }
}
