// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.net.node.NodeTimers;
import org.junit.jupiter.api.Test;

/** The times of the file for Kubernetes follow from the settings, as its page says. */
final class KubernetesFileTest {

    private static final String FILE = "orders.yaml";
    private static final String PAGE = "kubernetes.md";

    private static long number(String file, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern).matcher(Files.readString(Path.of("..", "docs", "operate", file)));
        assertTrue(found.find(), pattern);
        return Long.parseLong(found.group(1));
    }

    @Test
    void gracePeriod_coversThePauseTheRequestsAndTheTimerOfTheNode() throws IOException {
        long close = NodeTimers.standard().close().toSeconds();
        long requests = number(PAGE, "(\\d+) s for running requests");
        long spare = number(PAGE, "(\\d+) s to spare");

        assertEquals(close, number(PAGE, "(\\d+) s in which the node"));
        assertEquals(
                number(FILE, " seconds: (\\d+)") + requests + close + spare,
                number(FILE, "terminationGracePeriodSeconds: (\\d+)"));
    }

    @Test
    void timeForTheStart_isThatOfThePage() throws IOException {
        assertEquals(
                number(FILE, "failureThreshold: (\\d+)") * number(FILE, "periodSeconds: (\\d+)"),
                number(PAGE, "The file allows (\\d+) s"));
    }
}
