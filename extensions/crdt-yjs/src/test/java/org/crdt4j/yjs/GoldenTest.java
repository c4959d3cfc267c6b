// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Updates made by Yjs 13.6.33, and its final result: content, state vector and states, byte for byte. golden.js generates the file. */
final class GoldenTest {

    @Test
    void updatesOfYjs_giveWhatTheyGiveThere() throws IOException {
        YDocument document = null;
        String history = "";
        int histories = 0;
        for (String line : lines()) {
            String word = line.substring(0, line.indexOf(' '));
            String rest = line.substring(word.length() + 1);
            if (word.equals("history")) {
                histories++;
                history = line;
                document = Described.open(new YDocument(9));
                document.store.isCollecting = rest.endsWith("collected");
                document.store.itemsInABlock = 4;
                continue;
            }
            YDocument read = Objects.requireNonNull(document);
            byte[] bytes = Base64.getDecoder().decode(rest);
            switch (word) {
                case "1" -> read.apply(bytes);
                case "2" -> read.applyV2(bytes);
                case "vector" -> assertEquals(rest, base64(read.stateVector()), history);
                case "state1" -> assertEquals(rest, base64(read.encode()), history);
                case "state2" -> assertEquals(rest, base64(read.encodeV2()), history);
                default -> {
                    assertEquals(new String(bytes, StandardCharsets.UTF_8), Described.of(read), history);
                    assertFalse(read.isWaiting(), history);
                }
            }
        }
        assertEquals(80, histories);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(GoldenTest.class.getResourceAsStream("golden.txt")), StandardCharsets.UTF_8))) {
            in.lines().forEach(lines::add);
        }
        return lines;
    }
}
