// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.spaces.servlet.SocketServlet;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.MapSession;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.web.http.SessionRepositoryFilter;

/** The sockets of a session end when Spring Session no longer has it. */
@Tag("long")
final class SpringSessionTest {

    static class Repository extends MapSessionRepository {
        final Map<String, AtomicInteger> lookups = new ConcurrentHashMap<>();
        volatile String unreachable = "";

        Repository() {
            super(new ConcurrentHashMap<>());
        }

        @Override
        public MapSession findById(String id) {
            if (Thread.currentThread().getName().startsWith("crdt4j")) {
                lookups.computeIfAbsent(id, _ -> new AtomicInteger()).incrementAndGet();
            }
            if (id.equals(unreachable)) {
                throw new IllegalStateException("the database does not answer");
            }
            return super.findById(id);
        }

        String logIn() {
            MapSession session = createSession();
            save(session);
            return session.getId();
        }

        int lookupsOf(String id) {
            return lookups.getOrDefault(id, new AtomicInteger()).get();
        }
    }

    private static final class Silent implements SocketSession {

        @Override
        public int maxMessageBytes() {
            return 100;
        }

        @Override
        public void receive(byte[] message) {}

        @Override
        public void closed() {}
    }

    @EnableAutoConfiguration
    static class Service {

        @Bean
        Repository sessions() {
            return new Repository();
        }

        @Bean
        SessionRepositoryFilter<MapSession> sessionFilter(Repository sessions) {
            return new SessionRepositoryFilter<>(sessions);
        }

        @Bean
        SecurityFilterChain open(HttpSecurity http) throws Exception {
            return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                    .build();
        }

        @Bean
        ServletRegistrationBean<SocketServlet> sockets() {
            return new ServletRegistrationBean<>(new SocketServlet((_, _) -> new Silent()), "/documents/*");
        }
    }

    /* Returns the code with which the socket is closed. */
    private static CompletableFuture<Integer> connect(HttpClient browser, URI address, String session) {
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        String cookie = Base64.getEncoder().encodeToString(session.getBytes(StandardCharsets.UTF_8));
        browser.newWebSocketBuilder()
                .header("Cookie", "SESSION=" + cookie)
                .buildAsync(address, new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                        closed.complete(code);
                        return CompletableFuture.completedFuture(null);
                    }
                })
                .join();
        return closed;
    }

    @Test
    void logout_closesTheSocketsOfThatSessionOnly_andAFailedLookupClosesNone() throws Exception {
        try (HttpClient browser = HttpClient.newHttpClient();
                ConfigurableApplicationContext application = new SpringApplicationBuilder(Service.class)
                        .properties("logging.level.root=off", "crdt4j.node.enabled=false")
                        .registerShutdownHook(false)
                        .run()) {
            URI address = URI.create("ws://127.0.0.1:"
                    + application.getEnvironment().getProperty("local.server.port") + "/documents/notes");
            Repository sessions = application.getBean(Repository.class);
            String ann = sessions.logIn();
            String bob = sessions.logIn();
            String cy = sessions.logIn();
            var ofStranger = connect(browser, address, "unknown");
            var ofCy = connect(browser, address, cy);
            var ofAnn = connect(browser, address, ann);
            var secondOfAnn = connect(browser, address, ann);
            var ofBob = connect(browser, address, bob);
            var secondOfBob = connect(browser, address, bob);

            sessions.unreachable = cy;
            sessions.deleteById(bob);

            assertEquals(1012, ofBob.get(2, TimeUnit.MINUTES));
            assertEquals(1012, secondOfBob.get(2, TimeUnit.MINUTES));
            int rounds = sessions.lookupsOf(cy);
            Await.until(
                    "the sessions are looked up again",
                    () -> sessions.lookupsOf(cy) > rounds && sessions.lookupsOf(ann) > 1);
            assertFalse(sessions.lookupsOf(ann) > sessions.lookupsOf(cy) + 1, "a session is looked up for each socket");
            assertEquals(0, sessions.lookupsOf("unknown"));
            assertFalse(CompletableFuture.anyOf(ofAnn, secondOfAnn, ofCy, ofStranger)
                    .isDone());
            browser.shutdownNow();
        }
    }
}
