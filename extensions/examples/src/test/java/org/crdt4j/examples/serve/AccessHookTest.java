// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.yjs.endpoint.YRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AccessHookTest {

    private static final String WRITE = "{\"user\": \"ann\", \"access\": \"write\"}";

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile int status;
    private volatile String body = "";
    private HttpServer application;
    private String url;
    private AccessHook hook;

    @BeforeEach
    void start() throws IOException, UsageException {
        application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        application.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + exchange.getRequestHeaders().getFirst("Cookie"));
            exchange.getResponseHeaders().add("Location", "/login");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        });
        application.start();
        url = "http://127.0.0.1:" + application.getAddress().getPort() + "/access";
        hook = AccessHook.at(url, true);
    }

    @AfterEach
    void stop() {
        application.stop(0);
    }

    private String ask(String token, int newStatus, String newBody) {
        status = newStatus;
        body = newBody;
        Handshake handshake = Handshake.of("/", Map.of("Cookie", "session=1"), null);
        return hook.apply(YRequest.of("a b&document=c", token, handshake)).toString();
    }

    @Test
    void applicationGetsNameTokenAndCookies() throws UsageException {
        assertEquals("WRITE as ann", ask("t", 200, WRITE));
        hook = AccessHook.at(url + "?key=k", false);
        assertEquals("READ as bob", ask("", 200, "{\"user\": \"bob\", \"access\": \"read\", \"seconds\": 60}"));
        assertEquals(
                List.of(
                        "/access?document=a%20b%26document%3Dc Bearer t session=1",
                        "/access?key=k&document=a%20b%26document%3Dc null null"),
                asked);
    }

    @Test
    void cookieThatCannotBeSent_costsOnlyItself() {
        status = 200;
        body = WRITE;
        Handshake handshake = Handshake.of("/", Map.of("Cookie", "city=Málaga; session=1; theme=dark"), null);
        assertEquals(
                "WRITE as ann", hook.apply(YRequest.of("notes", "", handshake)).toString());
        assertEquals(List.of("/access?document=notes null session=1; theme=dark"), asked);
    }

    @Test
    void longCookie_isPassedOn() {
        status = 200;
        body = WRITE;
        String cookie = "session=" + "x".repeat(20_000);
        hook.apply(YRequest.of("notes", "", Handshake.of("/", Map.of("Cookie", cookie), null)));
        assertEquals(List.of("/access?document=notes null " + cookie), asked);
    }

    @Test
    void tokenThatCannotBeSent_isRefusedWithTheReason() {
        YRequest request = YRequest.of("notes", "José", Handshake.of("/", Map.of(), null));
        assertEquals(
                "a token has at most 16,384 characters, all of them printable ASCII",
                hook.apply(request).reason());
    }

    @Test
    void refusals() {
        assertEquals("NONE", ask("two\r\nlines", 200, WRITE));
        assertEquals("NONE", ask("t", 403, WRITE));
        assertEquals("NONE", ask("t", 302, WRITE));
        assertEquals("NONE", ask("t", 200, "{\"access\": \"none\"}"));
        assertEquals("NONE", ask("t", 200, WRITE.replace("}", ", \"seconds\": 0}")));
        assertEquals(4, asked.size());
    }

    @Test
    void refusal_carriesTheReasonOfTheApplication() {
        status = 200;
        body = "{\"access\": \"none\", \"reason\": \"the trial has ended\"}";
        YRequest request = YRequest.of("notes", "t", Handshake.of("/", Map.of(), null));
        assertEquals("the trial has ended", hook.apply(request).reason());
    }

    @Test
    void unclearAnswers_neitherGrantNorRefuse() {
        assertThrows(IllegalStateException.class, () -> ask("t", 500, WRITE));
        for (String unclear :
                List.of("", "<html>", "{\"access\": \"write\"}", WRITE.replace("}", ", \"seconds\": \"9\"}"))) {
            assertThrows(IllegalStateException.class, () -> ask("t", 200, unclear), unclear);
        }
    }
}
