// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the whole programs of the manual, which are in the folder {@code programs}. Each gets an empty directory as its argument, and must
 * print exactly what its comments announce after the word "prints", in their order.
 */
@Timeout(300)
class ProgramsTest {

    private static final String PACKAGE = "org.crdt4j.examples.snippets.programs";
    private static final Path FOLDER = Path.of("src/test/java", PACKAGE.split("[.]", -1));
    private static final Pattern ANNOUNCED = Pattern.compile("// prints (.*)");

    static List<String> programs() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString().replace(".java", ""))
                    .filter(name -> !name.equals("package-info"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void program_printsWhatItsCommentsSay(String name, @TempDir Path directory) throws Throwable {
        List<String> announced = ANNOUNCED
                .matcher(Files.readString(FOLDER.resolve(name + ".java")))
                .results()
                .map(comment -> comment.group(1))
                .toList();
        assertFalse(announced.isEmpty(), "the program announces no output");
        Method main = Class.forName(PACKAGE + "." + name).getMethod("main", String[].class);
        assertEquals(announced, Printed.by(() -> main.invoke(null, (Object) new String[] {directory.toString()})));
    }
}
