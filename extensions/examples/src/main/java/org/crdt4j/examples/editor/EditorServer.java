// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.examples.page.LocalServer;

/** Serves the page of one node, to browsers on this machine only. */
final class EditorServer implements AutoCloseable {

    private static final Map<String, String> FILES = Map.of(
            "editor.html", "text/html",
            "editor.css", "text/css",
            "editor.js", "text/javascript",
            "page.html", "text/html",
            "page.css", "text/css",
            "page.bundle.js", "text/javascript");

    /** What a page needs of the other nodes. */
    interface Neighbours {

        /** Returns the names and WebSocket addresses of all nodes, this one first. */
        List<String> socketsFrom(EditorNode node);

        /** Stops a node and its page. */
        void stop(EditorNode node);
    }

    private final EditorNode node;
    private final Neighbours neighbours;
    private final EditorPage page;
    private final LocalServer server;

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
        server = new LocalServer(port, "'self' ws://127.0.0.1:*", this::answer);
    }

    String url() {
        return server.url();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Form query = Form.parse(exchange.getRequestURI().getRawQuery());
        switch (exchange.getRequestMethod() + " " + path) {
            case "GET /events" -> follow(exchange);
            case "POST /edit" -> {
                page.edit(exchange, query);
                LocalServer.sendText(exchange, 200, state());
            }
            case "POST /link" -> {
                node.link(Boolean.parseBoolean(query.text("on")));
                page.tell();
                LocalServer.sendText(exchange, 200, state());
            }
            case "GET /sockets" -> LocalServer.sendText(exchange, 200, String.join("\n", neighbours.socketsFrom(node)));
            case "POST /stop" -> {
                LocalServer.sendText(exchange, 200, "");
                CompletableFuture<Void> _ = CompletableFuture.runAsync(() -> neighbours.stop(node));
            }
            default -> file(exchange, path.equals("/") ? "editor.html" : path.substring(1));
        }
    }

    private String state() {
        return page.state(node.isLinked()).add("node", node.replica().name()).toString();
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
        String type = FILES.get(name);
        if (type == null) {
            LocalServer.sendText(exchange, 404, "there is no such page");
        } else {
            LocalServer.sendFile(exchange, EditorServer.class, name, type);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
