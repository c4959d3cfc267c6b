// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Lets jcstress bring two threads to one replica again and again, and fails if anything comes of it that the classes of this module do
 * not allow. The reports are in {@code target/jcstress}.
 */
final class StressTest {

    private static final int MILLIS = Integer.getInteger("crdt4j.stressMillis", 500);

    @Test
    void nothingHappensThatIsNotAllowed() throws Exception {
        assertEquals(0, run("^org\\.crdt4j\\.stress\\.[A-Z]", "allowed", false), "see target/jcstress/allowed/log.txt");
    }

    @Test
    void moveInTwoSteps_isCaught() throws Exception {
        assertNotEquals(0, run("MoveInTwoSteps", "broken", false));
        assertTrue(log("broken").contains("it is nowhere"));
    }

    @Test
    void publishedValueThatIsNotWithdrawn_isCaught() throws Exception {
        assertNotEquals(0, run("Publish", "published", true));
        for (String test : List.of("PublishBesideWriter", "PublishBesideReceiver", "PublishedBesideTransaction")) {
            assertTrue(log("published").contains("[FAILED] org.crdt4j.stress." + test), test);
        }
    }

    /* returns the exit code */
    private static int run(String tests, String name, boolean keepsPublished) throws IOException, InterruptedException {
        Path place = Files.createDirectories(place(name));
        Process jcstress = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "org.openjdk.jcstress.Main",
                        "-t",
                        tests,
                        "-time",
                        "" + MILLIS,
                        "-iters",
                        "1",
                        "-f",
                        "1",
                        "-fsm",
                        "1",
                        "-sc",
                        "false",
                        "-strideSize",
                        "100",
                        "-strideCount",
                        "10",
                        "-jvmArgs",
                        "-Xmx512m -D" + Replicas.KEEPS_PUBLISHED + "=" + keepsPublished,
                        "-r",
                        "report"))
                .directory(place.toFile())
                .redirectErrorStream(true)
                .redirectOutput(place.resolve("log.txt").toFile())
                .start();
        try {
            int code = jcstress.waitFor();
            assertTrue(log(name).contains("RUN RESULTS"), "jcstress did not run, see " + place);
            return code;
        } finally {
            jcstress.destroyForcibly();
        }
    }

    private static Path place(String name) {
        return Path.of("target", "jcstress", name).toAbsolutePath();
    }

    private static String log(String name) throws IOException {
        return Files.readString(place(name).resolve("log.txt"));
    }
}
