// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.crdt4j.examples.page.Loopback;

/** Serves the page of one node, to browsers on this machine only. */
final class EditorServer implements AutoCloseable {

    private static final Map<String, String> FILES = Map.of(
            "editor.html", "text/html; charset=utf-8",
            "editor.css", "text/css; charset=utf-8",
            "editor.js", "text/javascript; charset=utf-8",
            "page.html", "text/html; charset=utf-8",
            "page.css", "text/css; charset=utf-8",
            "page.bundle.js", "text/javascript; charset=utf-8");

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self' ws://127.0.0.1:*;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** What a page needs of the other nodes. */
    interface Neighbours {

        /** Returns the addresses of the connected nodes. */
        List<String> linked();

        /** Returns the names and WebSocket addresses of all nodes, this one first. */
        List<String> socketsFrom(EditorNode node);

        /** Stops a node and its page. */
        void stop(EditorNode node);
    }

    private final EditorNode node;
    private final Neighbours neighbours;
    private final EditorPage page;
    private final HttpServer server;
    private final ExecutorService threads;

    /**
     * Starts the server.
     *
     * @param port the port, 0 for any that is free
     * @param neighbours the other nodes
     */
    EditorServer(EditorNode node, int port, Neighbours neighbours) throws IOException {
        this.node = node;
        this.neighbours = neighbours;
        page = new EditorPage(node.replica());
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "editor-" + node.replica().name());
            thread.setDaemon(true);
            return thread;
        });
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
                send(exchange, 403, "text/plain", "only pages served from this machine may use this address");
                return;
            }
            try {
                answer(exchange);
            } catch (IllegalArgumentException e) {
                send(exchange, 400, "text/plain; charset=utf-8", String.valueOf(e.getMessage()));
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Form query = Form.parse(exchange.getRequestURI().getRawQuery());
        switch (exchange.getRequestMethod() + " " + path) {
            case "GET /events" -> follow(exchange);
            case "POST /edit" -> {
                page.edit(exchange, query);
                send(exchange, 200, "text/plain; charset=utf-8", state());
            }
            case "POST /link" -> {
                if (Boolean.parseBoolean(query.text("on"))) {
                    node.link(neighbours.linked());
                } else {
                    node.cut();
                }
                page.tell();
                send(exchange, 200, "text/plain; charset=utf-8", state());
            }
            case "GET /sockets" ->
                send(exchange, 200, "text/plain; charset=utf-8", String.join("\n", neighbours.socketsFrom(node)));
            case "POST /stop" -> {
                send(exchange, 200, "text/plain", "");
                CompletableFuture<Void> unused = CompletableFuture.runAsync(() -> neighbours.stop(node));
            }
            default -> file(exchange, path.equals("/") ? "editor.html" : path.substring(1));
        }
    }

    private String state() {
        return page.state(node.address().isPresent())
                .add("node", node.replica().name())
                .toString();
    }

    /* Sends the text at once, and after each change, until the browser disconnects. */
    private void follow(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        OutputStream body = exchange.getResponseBody();
        try {
            for (long seen = page.awaitChange(-1); ; seen = page.awaitChange(seen)) {
                body.write(("data: " + state() + "\n\n").getBytes(StandardCharsets.UTF_8));
                body.flush();
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    private static void file(HttpExchange exchange, String name) throws IOException {
        Optional<String> type = Optional.ofNullable(FILES.get(name));
        if (type.isEmpty()) {
            send(exchange, 404, "text/plain", "there is no such page");
            return;
        }
        try (InputStream file = EditorServer.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IOException(name + " is not in the archive");
            }
            send(exchange, 200, type.get(), new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static void send(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
