// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.net.node.GossipNode;
import org.jspecify.annotations.Nullable;

/** Routes requests, and refuses foreign ones. */
final class Pages {

    static final ObjectMapper JSON = new JsonMapper();

    private static final int MAX_REQUEST_BYTES = 64 << 10;
    private static final String HTML = "text/html; charset=utf-8";
    private static final Map<String, String> FILES = Map.of(
            "/", HTML, "/inspector.css", "text/css; charset=utf-8", "/inspector.js", "text/javascript; charset=utf-8");

    /* The page may load only its own two files, and connect only to this server. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]", "[0:0:0:0:0:0:0:1]");

    private final Report report;
    private final ChangeFeed feed;

    Pages(GossipNode node, ChangeFeed feed) {
        report = new Report(node);
        this.feed = feed;
    }

    void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Cache-Control", "no-store");
            headers.set("Referrer-Policy", "no-referrer");
            if (isForeign(exchange)) {
                complain(exchange, 403, "only pages served from this loopback address may use it");
                return;
            }
            try {
                answer(exchange);
            } catch (IllegalArgumentException | JsonProcessingException e) {
                complain(exchange, 400, String.valueOf(e.getMessage()));
            }
        }
    }

    /*
     * Refuses DNS rebinding: a foreign page whose host name resolves to this address sends that name in Host and Origin. Also refuses foreign
     * pages that load this address as an image: such a request has no Origin, and would occupy a connection for live changes.
     */
    private static boolean isForeign(HttpExchange exchange) {
        return isLoadedByForeignPage(exchange)
                || !isLoopback(exchange.getRequestHeaders().getFirst("Host"))
                || !Optional.ofNullable(exchange.getRequestHeaders().getFirst("Origin"))
                        .map(origin -> origin.startsWith("http://") && isLoopback(origin.substring(7)))
                        .orElse(true);
    }

    /* Browsers report this in Sec-Fetch-Site. Links to the page itself are allowed. */
    private static boolean isLoadedByForeignPage(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        String site = headers.getFirst("Sec-Fetch-Site");
        boolean opensPage = "document".equals(headers.getFirst("Sec-Fetch-Dest"))
                && !exchange.getRequestURI().getPath().startsWith("/api/");
        return site != null && !site.equals("same-origin") && !site.equals("none") && !opensPage;
    }

    private static boolean isLoopback(@Nullable String host) {
        return host != null && LOOPBACK.contains(host.replaceFirst(":\\d+$", ""));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String method = exchange.getRequestMethod();
        boolean plays = path.equals("/api/playground");
        boolean reads = method.equals("GET") || method.equals("HEAD");
        if (!reads && !(plays && method.equals("POST"))) {
            complain(exchange, 405, method + " is not allowed for " + path);
            return;
        }
        Map<String, String> query = query(exchange);
        switch (path) {
            case "/api/status" -> send(exchange, report.status());
            case "/api/objects" ->
                send(exchange, report.objects(query.getOrDefault("prefix", ""), query.getOrDefault("after", "")));
            case "/api/object" -> object(exchange, query.getOrDefault("name", ""));
            case "/api/events" -> {
                if (feed.isFull()) {
                    exchange.getResponseHeaders().set("Retry-After", "5");
                    complain(exchange, 503, "all " + ChangeFeed.MAX_VISITORS + " live connections are in use");
                } else if (method.equals("HEAD")) {
                    send(exchange, 200, ChangeFeed.TYPE, new byte[0]);
                } else {
                    feed.serve(exchange, report);
                }
            }
            case "/api/playground" -> send(exchange, reads ? Playground.catalogue() : Playground.play(body(exchange)));
            default -> file(exchange, path);
        }
    }

    private void object(HttpExchange exchange, String name) throws IOException {
        Optional<JsonNode> found = report.object(name);
        if (found.isPresent()) {
            send(exchange, found.get());
        } else {
            complain(exchange, 404, "no object " + name);
        }
    }

    private static void file(HttpExchange exchange, String path) throws IOException {
        String type = FILES.get(path);
        if (type == null) {
            complain(exchange, 404, "nothing at " + path);
            return;
        }
        String name = path.equals("/") ? "inspector.html" : path.substring(1);
        try (InputStream in = Pages.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException(name + " is missing in the archive");
            }
            send(exchange, 200, type, in.readAllBytes());
        }
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        String raw = exchange.getRequestURI().getRawQuery();
        if (raw != null) {
            for (String part : raw.split("&", -1)) {
                int equals = part.indexOf('=');
                if (equals > 0) {
                    query.put(
                            part.substring(0, equals),
                            URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8));
                }
            }
        }
        return query;
    }

    private static JsonNode body(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES + 1);
        if (body.length > MAX_REQUEST_BYTES) {
            throw new IllegalArgumentException("more than " + MAX_REQUEST_BYTES + " bytes");
        }
        return JSON.readTree(body);
    }

    private static void complain(HttpExchange exchange, int status, String complaint) throws IOException {
        JsonNode error = JsonNodeFactory.instance.objectNode().put("error", complaint);
        send(exchange, status, "application/json", JSON.writeValueAsBytes(error));
    }

    private static void send(HttpExchange exchange, JsonNode answer) throws IOException {
        send(exchange, 200, "application/json", JSON.writeValueAsBytes(answer));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (exchange.getRequestMethod().equals("HEAD")) {
            // A length passed to sendResponseHeaders without a body would cause a warning in the log.
            exchange.getResponseHeaders().set("Content-Length", String.valueOf(body.length));
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }
}
