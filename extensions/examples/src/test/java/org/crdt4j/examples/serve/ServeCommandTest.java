// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.crdt4j.examples.ExtensionsMain;
import org.crdt4j.examples.console.Options;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.testing.Await;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code crdt serve editors} in a process of its own, with an application on a free port of this machine. */
@Tag("long")
@Timeout(600)
final class ServeCommandTest {

    private static final String SECRET = "a-secret-only-for-this-test";
    private static final String NOTES = "/api/document?name=team%2Fn%C3%B6tes";
    private static final String TEMPLATE = """
            {"default": {"type": "doc", "content": [{"type": "paragraph", "content": [{"type": "text", "text": "Agenda"}]}]},
             "title": "Monday", "settings": {"wide": true}, "tags": ["weekly"]}""";

    @TempDir
    Path folder;

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final BlockingQueue<JsonNode> changes = new LinkedBlockingQueue<>();
    private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();
    private final Set<String> revoked = ConcurrentHashMap.newKeySet();
    private Process server;
    private int port;

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private void serve(Map<String, String> environment, String... options) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> words =
                new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        words.addAll(List.of(ExtensionsMain.class.getName(), "serve", "editors", "--port=0"));
        words.addAll(List.of(options));
        ProcessBuilder command =
                new ProcessBuilder(words).redirectError(folder.resolve("log").toFile());
        command.environment().remove(Secret.VARIABLE);
        command.environment().putAll(environment);
        server = command.start();
        opened.push(() -> server.destroyForcibly().waitFor());
        String line = server.inputReader(UTF_8).readLine();
        assertNotNull(line, Files.readString(folder.resolve("log")));
        port = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    }

    private String startApplication() throws IOException {
        HttpServer application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        application.createContext("/hook", this::receive);
        application.createContext("/access", exchange -> {
            String user = exchange.getRequestHeaders().getFirst("Authorization").substring("Bearer ".length());
            answer(exchange, revoked.contains(user) ? 403 : 200, "{\"user\": \"" + user + "\", \"access\": \"write\"}");
        });
        application.start();
        opened.push(() -> application.stop(0));
        return "http://127.0.0.1:" + application.getAddress().getPort();
    }

    /* The first request of each event fails. */
    private void receive(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        JsonNode request = json.readTree(body);
        if (!signatureOf(body).equals(exchange.getRequestHeaders().getFirst("X-Crdt4j-Signature"))) {
            answer(exchange, 401, "");
        } else if (failedOnce.add(request.path("event").asText())) {
            answer(exchange, 404, "");
        } else if (request.path("event").asText().equals("first-content")) {
            answer(exchange, 200, TEMPLATE);
        } else {
            changes.add(request);
            answer(exchange, 200, "");
        }
    }

    private static String signatureOf(byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
            return "sha256=" + HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException missing) {
            throw new AssertionError(missing);
        }
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private HttpResponse<byte[]> call(String method, String target, String secret) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .header("Authorization", "Bearer " + secret)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    }

    private int status(String method, String target) throws Exception {
        return call(method, target, SECRET).statusCode();
    }

    private JsonNode awaitChange(String field, String value) throws InterruptedException {
        JsonNode change = changes.take();
        while (!change.path(field).toString().equals(value)) {
            change = changes.take();
        }
        return change;
    }

    @Test
    void application_fillsFollowsReadsAndDeletesADocument() throws Exception {
        String application = startApplication();
        serve(
                Map.of(Secret.VARIABLE, SECRET),
                "--jdbc=jdbc:sqlite:" + folder.resolve("editors.db"),
                "--access=" + application + "/access",
                "--first-content=" + application + "/hook",
                "--changed=" + application + "/hook",
                "--quiet=0.2",
                "--max-document=8K");
        assertEquals(404, status("GET", NOTES));
        long version;
        try (Page ann = new Page(port, "/team/n%C3%B6tes?token=ann");
                Page bob = new Page(port, "/team/n%C3%B6tes?token=bob")) {
            assertEquals(
                    "<paragraph>Agenda</paragraph>", ann.document.xml("default").value());
            ann.edit(document -> document.text("title").insert(6, "!"));
            JsonNode edited = json.readTree(TEMPLATE.replace("Monday", "Monday!"));
            JsonNode change = awaitChange("authors", "[\"ann\"]");
            assertEquals("team/nötes", change.path("document").asText());
            assertEquals(edited, change.path("content"));
            version = change.path("version").asLong();
            assertEquals(edited, json.readTree(call("GET", NOTES, SECRET).body()));
            YDocument copy = new YDocument();
            copy.apply(call("GET", NOTES + "&format=update", SECRET).body());
            assertEquals("Monday!", copy.text("title").value());

            bob.edit(document -> document.text("title").insert(0, "x".repeat(9_000)));
            assertEquals("this document is full", bob.awaitDenial());
            checkMetricsAndRefusals();

            revoked.add("bob");
            assertEquals(204, status("POST", NOTES.replace("document", "access-changed")));
            assertEquals(1012, bob.closeCode.get());
            assertEquals(4403, Page.refusalAt(port, "/team/n%C3%B6tes?token=bob"));
            assertEquals(204, status("DELETE", NOTES));
            assertEquals(4410, ann.closeCode.get());
        }
        JsonNode deletion = awaitChange("deleted", "true");
        assertEquals("{}", deletion.path("content").toString());
        assertTrue(0 < version && version < deletion.path("version").asLong(), version + " before " + deletion);
        assertEquals(404, status("GET", NOTES));
    }

    private void checkMetricsAndRefusals() throws Exception {
        List<String> metrics = new String(call("GET", "/metrics", SECRET).body(), UTF_8)
                .lines()
                .toList();
        assertTrue(metrics.contains("crdt4j_editors_connected 2"), metrics.toString());
        assertTrue(metrics.contains("crdt4j_editors_thread_failed 0"), metrics.toString());
        assertTrue(
                metrics.stream().allMatch(line -> line.matches("# (HELP|TYPE) \\w+ .+|\\w+(\\{.+})? \\d+")),
                metrics.toString());
        for (String wrong : List.of("", SECRET + "x", SECRET.substring(1))) {
            assertEquals(401, call("DELETE", NOTES, wrong).statusCode());
            assertEquals(401, call("GET", "/metrics", wrong).statusCode());
        }
        assertEquals(405, status("PUT", NOTES));
        assertEquals(400, status("DELETE", "/api/document"));
        String tooLong = new String(
                call("GET", "/api/document?name=" + "n".repeat(297), SECRET).body(), UTF_8);
        assertTrue(tooLong.contains("at most 296 characters, but this has 297"), tooLong);
        assertEquals(400, status("DELETE", "/api/document?name=%0A"));
        assertEquals(400, status("POST", "/api/access-changed?name="));
        assertEquals(400, status("GET", NOTES + "&format=html"));
    }

    @Test
    void withoutASecret_onlyTheHealthAnswers_andWithoutTheDatabaseTheServerIsDownAndStillStops() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        PostgresCluster database = PostgresCluster.start();
        opened.push(database);
        serve(Map.of(), "--jdbc=" + database.newSchema());
        assertEquals(404, status("GET", "/metrics"));
        assertEquals(404, status("DELETE", NOTES));
        assertEquals(404, status("POST", "/api/access-changed"));
        while (status("GET", "/health") != 200) {
            assertTrue(server.isAlive());
        }

        try (Page ann = new Page(port, "/notes")) {
            database.crash();
            ann.edit(document -> document.text("title").insert(0, "not stored"));
            while (status("GET", "/health") != 503) { // the next request in the background fails
                assertTrue(server.isAlive());
            }
            HttpResponse<byte[]> down = call("GET", "/", SECRET);
            assertEquals(503, down.statusCode());
            assertTrue(down.headers().firstValueAsLong("Age").orElseThrow() >= 0);

            server.destroy();
            assertTrue(server.waitFor(25, TimeUnit.SECONDS), "the server has waited for its database");
        }
    }

    @Test
    void lateCopyOfADeletedDocument_isRefused_untilTheRecordIsRemoved() throws Exception {
        serve(Map.of(Secret.VARIABLE, SECRET), "--jdbc=jdbc:sqlite:" + folder.resolve("editors.db"));
        YDocument copy = new YDocument();
        copy.text("title").insert(0, "secret");
        for (String name : List.of("recorded", "forgotten")) {
            try (Page page = new Page(port, "/" + name)) {
                page.edit(document -> document.apply(copy.encode()));
                Await.until("the document is stored", () -> status("GET", "/api/document?name=" + name) == 200);
            }
            assertEquals(204, status("DELETE", "/api/document?name=" + name));
        }
        assertEquals(204, status("DELETE", "/api/deletions?name=forgotten"));
        assertEquals(400, status("DELETE", "/api/deletions"));

        try (Page refused = new Page(port, "/recorded");
                Page admitted = new Page(port, "/forgotten")) {
            refused.edit(document -> document.apply(copy.encode()));
            admitted.edit(document -> document.apply(copy.encode()));
            assertEquals(4410, refused.closeCode.get());
            assertEquals(404, status("GET", "/api/document?name=recorded"));
            Await.until("the copy is stored", () -> status("GET", "/api/document?name=forgotten") == 200);
        }
    }

    @Test
    void heapOfADocument_isSetByItsOption() throws Exception {
        Options given = Documents.options(List.of("editors", "--max-document-heap=3G"), Limits.DOCUMENT_HEAP);
        assertEquals(3L << 30, Limits.of(given).heapBytes());
        assertEquals(
                YLimits.defaults().heapBytes(),
                Limits.of(Documents.options(List.of("editors"))).heapBytes());
    }

    @ParameterizedTest
    @CsvSource({
        "--changed=http://127.0.0.1/hook, '', needs a secret",
        "--first-content=no-url, " + SECRET + ", takes a URL",
        "--port=0, short, 16 to",
        "--secret-file=missing, '', cannot be read",
        "--max-document=49M, '', at most 48M",
        "--max-document-heap=0, '', a number of bytes",
        "--memory=much, '', a number of bytes",
        "--max-per-socket=0, '', from 1",
        "--quiet=-1, '', takes seconds",
        "--longest-wait=1, '', at least --quiet"
    })
    void badOption_isRefusedBeforeAnythingIsCreated(String option, String secret, String complaint) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Path file = folder.resolve("editors.db");
        Map<String, String> environment = secret.isEmpty() ? Map.of() : Map.of(Secret.VARIABLE, secret);

        assertEquals(
                2, ServeCommand.run(List.of("editors", "--jdbc=jdbc:sqlite:" + file, option), environment, out, out));

        assertTrue(printed.toString(UTF_8).contains(complaint), printed.toString(UTF_8));
        assertFalse(Files.exists(file));
    }
}
