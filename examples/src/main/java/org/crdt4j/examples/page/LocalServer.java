// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.page;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Serves the pages of a demo, to pages of this machine only. A browser here may also have foreign pages open. */
public final class LocalServer implements AutoCloseable {

    private static final Set<String> HOSTS = Set.of("127.0.0.1", "localhost", "[::1]");
    private static final String HTTP = "http://";

    private final String policy;
    private final HttpHandler answers;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "pages");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Starts the server.
     *
     * @param port the port, 0 for any that is free
     * @param connections where a page may connect, as in {@code connect-src} of a content security policy
     * @param answers answers the requests; an {@link IllegalArgumentException} is a bad request
     */
    public LocalServer(int port, String connections, HttpHandler answers) throws IOException {
        this.answers = answers;
        policy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src " + connections
                + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        } catch (BindException e) {
            throw new IOException(
                    "cannot listen on port " + port + ": " + e.getMessage() + "; choose another one with --port", e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /** {@return the address of the first page} */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Security-Policy", policy);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Cache-Control", "no-store");
            if (!isLocal(exchange)) {
                sendText(exchange, 403, "only pages served from this machine may use this address");
                return;
            }
            try {
                answers.handle(exchange);
            } catch (IllegalArgumentException e) {
                sendText(exchange, 400, String.valueOf(e.getMessage()));
            }
        }
    }

    /* This prevents DNS rebinding: a foreign page whose host name resolves to this address sends that name in Host and Origin. */
    private static boolean isLocal(HttpExchange exchange) {
        String origin = exchange.getRequestHeaders().getFirst("Origin");
        return isHost(exchange.getRequestHeaders().getFirst("Host"))
                && (origin == null || (origin.startsWith(HTTP) && isHost(origin.substring(HTTP.length()))));
    }

    private static boolean isHost(@Nullable String host) {
        return host != null && HOSTS.contains(host.replaceFirst(":\\d+$", ""));
    }

    /** Answers with a resource that lies beside a class. */
    public static void sendFile(HttpExchange exchange, Class<?> owner, String name, String type) throws IOException {
        try (InputStream file = owner.getResourceAsStream(name)) {
            if (file == null) {
                throw new IOException(name + " is not in the archive");
            }
            send(exchange, 200, type, file.readAllBytes());
        }
    }

    /** Answers with plain text. */
    public static void sendText(HttpExchange exchange, int status, String text) throws IOException {
        send(exchange, status, "text/plain", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Answers with a body in UTF-8. */
    public static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
