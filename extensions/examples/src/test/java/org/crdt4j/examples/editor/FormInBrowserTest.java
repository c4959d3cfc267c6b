// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.browser.Chromium;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two users submit an HTML form of one text in headless Chromium. The server passes what it receives to {@code edit} unchanged. */
@Tag("browser")
@Timeout(600)
class FormInBrowserTest {

    private static final String SHOWN = "tea\njam\noil\n";
    private static final String AREA = "document.querySelector('textarea')";

    /* Chromium's processes may still write to it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profiles;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoForms_keepBothChanges(boolean hasHiddenOriginal) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (Replica replica = Replica.builder("server").open();
                Chromium ann = new Chromium(profiles.resolve("ann"));
                Chromium bob = new Chromium(profiles.resolve("bob"))) {
            ReplicatedText notes = replica.text("notes");
            notes.append(SHOWN);
            String hidden = hasHiddenOriginal ? "<input type=hidden name=shown value='" + SHOWN + "'>" : "";
            String page = "<form method=post action=/save>" + hidden + "<textarea name=text>" + SHOWN + "</textarea>"
                    + "<button>Save</button></form>";
            server.createContext("/form", exchange -> answer(exchange, page));
            server.createContext("/save", exchange -> {
                Map<String, String> fields = fieldsOf(exchange);
                notes.edit(fields.getOrDefault("shown", SHOWN), fields.get("text"));
                answer(exchange, "Saved");
            });
            server.start();
            String url = "http://localhost:" + server.getAddress().getPort() + "/form";
            ann.open(url);
            bob.open(url);

            submit(ann, 3, 3, " 2 kg", "Enter", "rice");
            submit(bob, 8, 11, "salt", "Enter", "bread");

            String lines = "tea 2 kg\nrice\njam\nsalt\nbread\n";
            assertEquals(hasHiddenOriginal ? lines : lines.replace("\n", "\r\n"), notes.toString());
        } finally {
            server.stop(0);
        }
    }

    /** Types over a range of the text, and saves the form. */
    private static void submit(Chromium window, int start, int end, String... keys) throws Exception {
        window.await("document.querySelector('button')");
        window.evaluate(AREA + ".focus(); " + AREA + ".setSelectionRange(" + start + ", " + end + ")");
        window.press(keys);
        window.press("Tab", "Enter");
        window.await("document.body.innerText === 'Saved'");
    }

    private static Map<String, String> fieldsOf(HttpExchange exchange) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String field : new String(exchange.getRequestBody().readAllBytes(), UTF_8).split("&", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        return fields;
    }

    private static void answer(HttpExchange exchange, String page) throws IOException {
        byte[] body = page.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
