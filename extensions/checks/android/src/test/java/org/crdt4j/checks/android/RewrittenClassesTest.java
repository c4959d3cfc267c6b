// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.Test;

/**
 * An app after D8 and after R8. A JVM runs the class files that D8 writes, and a translation of the dex file that R8 writes.
 *
 * <p>The client writes records, documents, text and 3 MB offline, sends them in a job, and gets 3 MB back. It exchanges the types of
 * Kotlin with Java records. After R8, a serializable class and a wider unsigned number read the data of their first version, and a
 * plain class, an enum and a data class without a keep rule are refused.
 *
 * <p>The results stay in {@code target/rewritten*}, where {@code mapping.txt} explains the names in a stack trace.
 */
public class RewrittenClassesTest {

    /* The app has about 1.9 MB. Do not raise the limit: if the app exceeds it, find out what R8 keeps, or remove code. */
    private static final long MAX_DEX_BYTES = 2_100_000;
    private static final Path APP_RULES = Path.of("src/test/proguard/app.pro");

    private static ExecutorService threads;
    private static Tools tools;
    private static Future<Dex> shrunk;
    private static Future<Path> library;
    private static Future<Path> desugared;

    @BeforeClass
    public static void startTools() throws Exception {
        /* It stays, since the results of the tools help to understand a failure. */
        tools = new Tools(Files.createTempDirectory(Path.of("target"), "rewritten"));
        List<Path> app = tools.app();
        threads = Executors.newFixedThreadPool(2); // R8 takes longer than the other two together
        shrunk = threads.submit(() -> tools.shrink(app, APP_RULES));
        library = threads.submit(tools::desugaredLibrary);
        desugared = threads.submit(() -> tools.desugar(app));
    }

    @AfterClass
    public static void stopTools() {
        if (threads != null) {
            threads.shutdownNow();
        }
    }

    @Test
    public void desugaredApp_passesTheScenario() throws Exception {
        List<Path> all = List.of(desugared.get(), library.get());
        try (Server server = Server.ofScenario()) {
            String output = tools.run(all, "com.example.trip.Main", server.address());
            assertLine("The scenario has passed.", output);
            assertLine("A record extends com.android.tools.r8.RecordTag", output);
            assertLine("A plain class without a rule is taken.", output);
            assertLine("An enum without a rule is taken.", output);
            assertUpgrade(server.checkKotlin(() -> tools.run(all, "com.example.trip.KotlinMain", server.address())));
        }
    }

    @Test
    public void shrunkApp_passesTheScenario_andRefusesClassesWithoutARule() throws Exception {
        List<Path> all = tools.translate(shrunk.get(), library.get());
        try (Server server = Server.ofScenario()) {
            String output = tools.run(all, "com.example.trip.Main", server.address(), Tools.FOR_DEX);
            assertLine("The scenario has passed.", output);
            assertLine("A plain class without a rule is refused: .* -keep class .*", output);
            assertLine("An enum without a rule is refused: .* -keep class .*", output);
            output = server.checkKotlin(
                    () -> tools.run(all, "com.example.trip.ShrunkMain", server.address(), Tools.FOR_DEX));
            assertLine("A data class without a rule is refused: .* -keep class .*", output);
            assertUpgrade(output);
        }
    }

    @Test
    public void shrunkDex_hasNotJumped() throws Exception {
        int bytes = shrunk.get().size();
        String size = "The app has " + bytes + " bytes of dex after R8, with OkHttp.";
        System.out.println(size);
        assertTrue(size, bytes > 0 && bytes <= MAX_DEX_BYTES);
    }

    private static void assertUpgrade(String output) {
        assertLine(Pattern.quote("Version 2 reads Score(home=5, away=2, period=1)"), output);
        assertLine(Pattern.quote("The lamps have [300 of 40000, 200 of null]"), output);
    }

    private static void assertLine(String pattern, String output) {
        assertTrue(
                "no line is \"" + pattern + "\":\n" + output, output.lines().anyMatch(line -> line.matches(pattern)));
    }
}
