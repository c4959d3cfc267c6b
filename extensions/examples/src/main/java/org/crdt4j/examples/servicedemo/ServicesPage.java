// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.crdt4j.examples.page.LocalServer;

/** Serves the page that shows {@link TwoNodes}, to browsers on this machine only. */
final class ServicesPage implements AutoCloseable {

    private static final int MAX_REQUEST_BYTES = 4_096;

    private final ObjectMapper json = new ObjectMapper();
    private final TwoNodes nodes;
    private final LocalServer server;

    /** Starts the server; port 0 is any that is free. */
    ServicesPage(TwoNodes nodes, int port) throws IOException {
        this.nodes = nodes;
        server = new LocalServer(port, "'self'", this::answer);
    }

    String url() {
        return server.url();
    }

    private void answer(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
            case "GET /" -> file(exchange, "services.html", "text/html");
            case "GET /services.css" -> file(exchange, "services.css", "text/css");
            case "GET /services.js" -> file(exchange, "services.js", "text/javascript");
            case "GET /events" -> follow(exchange);
            case "POST /do" -> {
                act(read(exchange));
                LocalServer.sendText(exchange, 200, "done");
            }
            default -> LocalServer.sendText(exchange, 404, "there is no such page");
        }
    }

    /* Sends the board at once, and after each change, until the browser disconnects. A slow browser skips versions. */
    private void follow(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        OutputStream body = exchange.getResponseBody();
        try {
            for (Board.View view = nodes.board().after(-1);
                    ;
                    view = nodes.board().after(view.version())) {
                body.write(("data: " + json.writeValueAsString(view) + "\n\n").getBytes(StandardCharsets.UTF_8));
                body.flush();
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    private JsonNode read(HttpExchange exchange) throws IOException {
        try {
            return json.readTree(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a request is JSON of at most " + MAX_REQUEST_BYTES + " bytes", e);
        }
    }

    private void act(JsonNode request) {
        String action = request.path("action").asText();
        if (action.equals("link") && request.path("on").isBoolean()) {
            nodes.switchLink(request.path("on").asBoolean());
        } else if (action.equals("post") && request.path("text").isTextual()) {
            nodes.post(request.path("node").asText(), request.path("text").asText());
        } else {
            throw new IllegalArgumentException("the actions are link, with on, and post, with node and text");
        }
    }

    private static void file(HttpExchange exchange, String name, String type) throws IOException {
        LocalServer.sendFile(exchange, ServicesPage.class, name, type);
    }

    @Override
    public void close() {
        server.close();
    }
}
