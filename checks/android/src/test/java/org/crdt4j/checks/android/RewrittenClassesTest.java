// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.BeforeClass;
import org.junit.Test;

/** An app after D8 and R8. A JVM cannot run dex files, so the scenario runs on the class files that D8 writes. */
public class RewrittenClassesTest {

    /* The app has about 1.64 MB. The limit catches further code that R8 cannot drop. */
    private static final long MAX_DEX_BYTES = 1_650_000;
    private static final Path APP_RULES = Path.of("src/test/proguard/app.pro");

    private static Tools tools;
    private static List<Path> app;

    @BeforeClass
    public static void prepare() throws Exception {
        /* It stays, since the results of the tools help to understand a failure. */
        Path directory = Files.createTempDirectory(Path.of("target"), "rewritten");
        tools = new Tools(directory);
        app = tools.app();
    }

    @Test
    public void desugaredApp_passesTheScenario() throws Exception {
        List<Path> all = List.of(tools.desugar("D8", app, "--classfile"), tools.desugaredLibrary());
        try (Server server = Server.ofScenario()) {
            String output = tools.run(all, "com.example.trip.Main", server.address());
            assertTrue(output, output.contains("The scenario has passed."));
            assertTrue(output, output.contains("A record extends com.android.tools.r8.RecordTag"));
            server.checkKotlin(() -> tools.run(all, "com.example.trip.KotlinMain", server.address()));
        }
    }

    @Test
    public void shrunkDex_isSmall() throws Exception {
        long bytes = dexBytes(tools.desugar("R8", app, "--release", "--pg-conf", APP_RULES));
        String size = "The app in Java has " + bytes + " bytes of dex after R8, with OkHttp.";
        System.out.println(size);
        assertTrue(size, bytes > 0 && bytes <= MAX_DEX_BYTES);
    }

    private static long dexBytes(Path archive) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            return zip.stream()
                    .filter(entry -> entry.getName().endsWith(".dex"))
                    .mapToLong(ZipEntry::getSize)
                    .sum();
        }
    }
}
