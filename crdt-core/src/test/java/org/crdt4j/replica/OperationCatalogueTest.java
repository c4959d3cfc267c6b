// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.crdt4j.crdt.OpType;
import org.crdt4j.replica.types.BuiltinTypes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every operation-based type has its laws, its golden bytes and its row in docs/types/README.md. */
class OperationCatalogueTest {

    private static final Path TESTS = Path.of("src", "test", "java", "org", "crdt4j");
    private static final Path PAGE = Path.of("..", "docs", "types", "README.md");

    static Stream<OpType<?, ?, ?>> types() {
        return BuiltinTypes.operationBased().stream();
    }

    private static String className(OpType<?, ?, ?> type) {
        return type.create().getClass().getSimpleName();
    }

    private static List<Path> tests(Predicate<Path> wanted) throws IOException {
        try (Stream<Path> files = Files.walk(TESTS)) {
            return files.filter(Files::isRegularFile).filter(wanted).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    void hasLaws(OpType<?, ?, ?> type) throws IOException {
        List<Path> found = tests(path -> path.endsWith(className(type) + "LawsTest.java"));
        assertEquals(
                1, found.size(), () -> type.name() + " needs one " + className(type) + "LawsTest.java, found " + found);
        String source = Files.readString(found.get(0));
        boolean hasTwoFlavours = className(type).startsWith("Op");
        assertTrue(
                !hasTwoFlavours || source.contains("OperationLaws.of("),
                () -> type.name() + " needs a call of OperationLaws.of in " + found.get(0));
    }

    @ParameterizedTest
    @MethodSource("types")
    void hasGoldenBytes(OpType<?, ?, ?> type) throws IOException {
        String method = className(type).substring(0, 1).toLowerCase(Locale.ROOT)
                + className(type).substring(1);
        String source = Files.readString(TESTS.resolve("codec").resolve("OperationBytesTest.java"));
        assertTrue(
                source.contains("void " + method + "()"),
                () -> type.name() + " needs golden bytes: OperationBytesTest." + method);
    }

    @ParameterizedTest
    @MethodSource("types")
    void isDamagedInTests(OpType<?, ?, ?> type) throws IOException {
        String source = Files.readString(TESTS.resolve("codec").resolve("OperationCase.java"));
        assertTrue(
                source.contains("new OperationCase<>(" + className(type) + ".")
                        || source.matches("(?s).*new OperationCase<>\\(\\s+" + className(type) + "\\..*"),
                () -> type.name() + " needs its operations in OperationCase.all()");
    }

    private static List<String> rows(String name) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `") && line.contains("| `" + name + "` |"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("types")
    void hasRowInTheDocumentation_withItsStateBasedTwin(OpType<?, ?, ?> type) throws IOException {
        String name = className(type);
        List<String> rows = rows(name);
        assertFalse(rows.isEmpty(), () -> "docs/types/README.md needs a row with " + name);
        if (name.startsWith("Op")) {
            assertTrue(
                    rows.get(0).contains("| `" + name.substring(2) + "` |"),
                    () -> "in docs/types/README.md, " + name + " belongs in the row of " + name.substring(2)
                            + ", but is in " + rows.get(0));
        }
    }
}
