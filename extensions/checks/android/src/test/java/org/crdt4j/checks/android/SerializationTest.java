// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.BeforeClass;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

/** An app that uses Java serialization, after R8 and after ProGuard. The rules for it are read from the page "Android". */
public class SerializationTest {

    private static final String MAIN = "com.example.cart.Cart";
    private static final String ENTRY = "-keep class " + MAIN + " { public static void main(java.lang.String[]); }\n";
    private static final String NO_OPTIMIZER = "-dontoptimize\n";
    private static final Path RULES_OF_THE_JAR = Path.of("../../../crdt-core/src/main/resources/META-INF/proguard");

    private static Path directory;
    private static Tools tools;
    private static List<Path> app;
    private static Path desugaredLibrary;
    private static String forBoth;
    private static String forProGuard;

    @BeforeClass
    public static void readRulesAndPackTheApp() throws Exception {
        List<String> blocks = Pattern.compile("(?ms)^```proguard\n(.*?)^```")
                .matcher(Files.readString(Path.of("../../docs/android.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertEquals(2, blocks.size());
        forBoth = blocks.get(0);
        forProGuard = blocks.get(1);
        directory = Files.createTempDirectory(Path.of("target"), "serializing");
        tools = new Tools(directory);
        app = tools.appWithOnlyTheCore("com/example/cart");
        desugaredLibrary = tools.desugaredLibrary();
    }

    @Test
    public void afterR8_withoutTheRules_writingAndReadingThrow() throws Exception {
        List<Path> shrunk = afterR8("");
        assertEquals("java.io.NotSerializableException", run(shrunk, newFile(), Tools.FOR_DEX));
        Path file = newFile();
        assertEquals("[item 1] 1 {tea=10} run 1.", run(app, file));
        assertEquals("java.lang.ClassNotFoundException", run(shrunk, file, Tools.FOR_DEX));
    }

    @Test
    public void afterR8_withTheRules_theAppSharesItsFileWithTheUnshrunkOne() throws Exception {
        assertSharesItsFile(afterR8(forBoth), Tools.FOR_DEX);
    }

    @Test
    public void afterProGuard_withTheRules_theAppSharesItsFileWithTheUnshrunkOne() throws Exception {
        assertSharesItsFile(afterProGuard(rulesOfTheJar() + NO_OPTIMIZER + forBoth + forProGuard));
    }

    @Test
    public void afterProGuard_withOnlyTheRulesForR8_writingThrows() throws Exception {
        List<Path> shrunk = afterProGuard(rulesOfTheJar() + NO_OPTIMIZER + forBoth);
        assertFailsWith("keep that file when you combine jars", () -> run(shrunk, newFile()));
    }

    @Test
    public void proGuard_stopsWithoutTheLineOfTheJarForMethodHandles() throws Exception {
        String rules = rulesOfTheJar().replace("-dontwarn java.lang.invoke.MethodHandle\n", "");
        assertFailsWith("in library class java.lang.invoke.MethodHandle", () -> afterProGuard(rules + NO_OPTIMIZER));
    }

    @Test
    public void optimizerOfProGuard_failsOnTheAnnotationsOfLocalVariables() {
        assertFailsWith("LocalVariableTargetInfo", () -> afterProGuard(rulesOfTheJar() + forBoth + forProGuard));
    }

    private static void assertFailsWith(String text, ThrowingRunnable process) {
        String output = assertThrows(AssertionError.class, process).getMessage();
        assertTrue(output, output.contains(text));
    }

    private static List<Path> afterProGuard(String rules) throws Exception {
        return List.of(tools.proGuard(app, rules(rules)));
    }

    private static void assertSharesItsFile(List<Path> shrunk, String... options) throws Exception {
        Path file = newFile();
        assertEquals("[item 1] 1 {tea=10} run 1.", run(app, file));
        assertEquals("[item 1, item 2] 2 {tea=20} run 1.run 2.", run(shrunk, file, options));
        assertEquals("[item 2, item 3] 3 {tea=30} run 1.run 2.run 3.", run(shrunk, file, options));
        assertEquals("[item 3, item 4] 4 {tea=40} run 1.run 2.run 3.run 4.", run(app, file));
    }

    private static List<Path> afterR8(String rules) throws Exception {
        Dex dex = tools.shrink(app, rules(rules));
        System.out.println("The app has " + dex.size() + " bytes of dex with these rules:\n" + rules);
        return tools.translate(dex, desugaredLibrary);
    }

    /* R8 finds these by itself. */
    private static String rulesOfTheJar() throws IOException {
        return Files.readString(RULES_OF_THE_JAR.resolve("crdt4j-core.pro"))
                + Files.readString(RULES_OF_THE_JAR.resolve("crdt4j-records.pro"));
    }

    private static Path rules(String rules) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "rules", ".pro"), ENTRY + rules);
    }

    private static Path newFile() throws IOException {
        return Files.createTempDirectory(directory, "files").resolve("cart");
    }

    private static String run(List<Path> classes, Path file, String... options) throws Exception {
        List<String> lines = tools.run(classes, MAIN, file, options).lines().toList();
        return lines.get(lines.size() - 1);
    }
}
