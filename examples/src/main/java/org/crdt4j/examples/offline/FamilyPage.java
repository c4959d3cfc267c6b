// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.crdt4j.examples.page.Loopback;

/** Serves the page that shows a {@link Family}, to browsers on this machine only. */
final class FamilyPage implements AutoCloseable {

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final int MAX_REQUEST_BYTES = 4_096;

    private final ObjectMapper json = new ObjectMapper();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Family family;
    private final HttpServer server;

    /** Starts the server; port 0 is any that is free. */
    FamilyPage(Family family, int port) throws IOException {
        this.family = family;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Cache-Control", "no-store");
            if (!Loopback.isLocal(exchange)) {
                refuse(exchange, 403, "only pages served from this machine may use this address");
                return;
            }
            try {
                answer(exchange);
            } catch (JsonProcessingException e) {
                refuse(exchange, 400, "a request is JSON of at most " + MAX_REQUEST_BYTES + " bytes");
            } catch (IllegalArgumentException e) {
                refuse(exchange, 400, String.valueOf(e.getMessage()));
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
            case "GET /" -> file(exchange, "offline.html", "text/html");
            case "GET /offline.css" -> file(exchange, "offline.css", "text/css");
            case "GET /offline.js" -> file(exchange, "offline.js", "text/javascript");
            case "GET /view" -> view(exchange);
            case "POST /do" -> {
                act(json.readTree(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES)));
                view(exchange);
            }
            default -> refuse(exchange, 404, "there is no such page");
        }
    }

    private void act(JsonNode request) {
        String user = request.path("user").asText();
        String list = request.path("list").asText();
        String item = request.path("item").asText();
        switch (request.path("action").asText()) {
            case "add" -> family.add(user, list, item);
            case "remove" -> family.remove(user, list, item);
            case "network" -> family.switchNetwork(user, request.path("on").asBoolean());
            case "restore" -> family.restore(request.path("revision").asLong());
            default -> throw new IllegalArgumentException("the actions are add, remove, network and restore");
        }
    }

    private void view(HttpExchange exchange) throws IOException {
        send(exchange, 200, "application/json", json.writeValueAsBytes(family.view()));
    }

    private static void file(HttpExchange exchange, String name, String type) throws IOException {
        try (InputStream file = FamilyPage.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IOException(name + " is not in the archive");
            }
            send(exchange, 200, type, file.readAllBytes());
        }
    }

    private static void refuse(HttpExchange exchange, int status, String reason) throws IOException {
        send(exchange, status, "text/plain", reason.getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
