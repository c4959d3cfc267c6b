// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
final class ServicesCommandTest {

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void printsItsAddress_andEndsWithItsInput() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        assertEquals(0, ServicesCommand.demo(List.of("--port", "0"), new ByteArrayInputStream(new byte[1]), out, out));
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("http://127.0.0.1:"));
        assertEquals(2, ServicesCommand.demo(List.of("--port", "many"), out, out));
        assertEquals(2, ServicesCommand.demo(List.of("--out", "somewhere"), out, out));
    }

    @Test
    void foreignPagesAndBadRequests_areRefused_andAPostIsPushedFromBothNodes() throws Exception {
        try (TwoNodes nodes = new TwoNodes(new Fixtures.SteppedClock());
                ServicesPage page = new ServicesPage(nodes, 0)) {
            String own = page.url().replaceFirst("/$", "");
            String post = "{'action':'post','node':'west','text':'Tea'}";
            assertEquals(403, post(page, "https://example.com", post));
            for (String bad : List.of(
                    "",
                    "{",
                    "{'action':'link'}",
                    post.replace("west", "north"),
                    post.replace("'Tea'", "null"),
                    post.replace("Tea", " "),
                    post.replace("Tea", "Tea".repeat(40)),
                    post.replace("Tea", "Tea".repeat(2_000)))) {
                assertEquals(400, post(page, own, bad), bad);
            }
            assertEquals(403, events(page, "https://example.com").statusCode());

            try (Stream<String> lines = events(page, own).body()) {
                assertEquals(200, post(page, own, post.replace("Tea", "Coffee\\n\\ndata: 1")));
                String view = lines.filter(line -> line.matches("data: .*Coffee.*Coffee.*"))
                        .findFirst()
                        .orElseThrow();
                assertFalse(view.contains("Tea"));
                assertTrue(view.contains("\"linked\":true"));
            }

            int port = URI.create(own).getPort();
            IOException taken = assertThrows(IOException.class, () -> new ServicesPage(nodes, port));
            assertTrue(String.valueOf(taken.getMessage()).endsWith("choose another one with --port"));
        }
    }

    private HttpResponse<Stream<String>> events(ServicesPage page, String origin) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(page.url() + "events"))
                .header("Origin", origin)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofLines());
    }

    private int post(ServicesPage page, String origin, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(page.url() + "do"))
                .header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
