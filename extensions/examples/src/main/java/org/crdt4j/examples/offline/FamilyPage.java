// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import org.crdt4j.examples.page.LocalServer;

/** Serves the page that shows a {@link Family}, to browsers on this machine only. */
final class FamilyPage implements AutoCloseable {

    private static final int MAX_REQUEST_BYTES = 1_000_000;

    private final ObjectMapper json = new ObjectMapper();
    private final Family family;
    private final LocalServer server;

    /** Starts the server; port 0 is any that is free. */
    FamilyPage(Family family, int port) throws IOException {
        this.family = family;
        server = new LocalServer(port, "'self'", this::answer);
    }

    String url() {
        return server.url();
    }

    private void answer(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
            case "GET /" -> file(exchange, "offline.html", "text/html");
            case "GET /offline.css" -> file(exchange, "offline.css", "text/css");
            case "GET /offline.js" -> file(exchange, "offline.js", "text/javascript");
            case "GET /view" -> view(exchange);
            case "POST /do" -> {
                act(read(exchange));
                view(exchange);
            }
            default -> LocalServer.sendText(exchange, 404, "there is no such page");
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
        String user = request.path("user").asText();
        String list = request.path("list").asText();
        String item = request.path("item").asText();
        switch (request.path("action").asText()) {
            case "add" -> family.add(user, list, item);
            case "remove" ->
                family.remove(
                        user,
                        list,
                        request.path("shown")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList(),
                        request.path("index").asInt(-1));
            case "network" -> family.switchNetwork(user, request.path("on").asBoolean());
            case "access" -> family.switchAccess(user, request.path("on").asBoolean());
            case "discard" -> family.discard(user);
            case "restore" -> family.restore(request.path("revision").asLong());
            default ->
                throw new IllegalArgumentException("the actions are add, remove, network, access, discard and restore");
        }
    }

    private void view(HttpExchange exchange) throws IOException {
        LocalServer.send(exchange, 200, "application/json", json.writeValueAsBytes(family.view()));
    }

    private static void file(HttpExchange exchange, String name, String type) throws IOException {
        LocalServer.sendFile(exchange, FamilyPage.class, name, type);
    }

    @Override
    public void close() {
        server.close();
    }
}
