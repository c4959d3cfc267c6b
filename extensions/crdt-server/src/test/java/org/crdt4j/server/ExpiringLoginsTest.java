// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.FilterDef;
import org.apache.tomcat.util.descriptor.web.FilterMap;
import org.apache.tomcat.websocket.server.WsSci;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.servlet.SocketServlet;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The real providers behind a filter that checks tokens. Pages renew their tokens with the code of extensions/docs/spring-boot.md. */
@Tag("slow")
@Timeout(600)
final class ExpiringLoginsTest {

    private final Tomcat tomcat = new Tomcat();
    private final Replica replica = Replica.builder("editors").open();
    private final YEditors editors = YEditors.builder(replica)
            .access(request -> request.handshake()
                    .principal()
                    .map(user -> YGrant.write(user.getName()))
                    .orElse(YGrant.none()))
            .build();

    /* The filter accepts these tokens whatever the time, so that a slow machine cannot fail the test. */
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final Set<String> acceptedOnce = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> handshakes = new ConcurrentHashMap<>();
    private RealClients js;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        js = new RealClients();
        tomcat.setSilent(true);
        tomcat.setBaseDir(directory.toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        Context context = tomcat.addContext("", null);
        context.addServletContainerInitializer(new WsSci(), null);
        Tomcat.addServlet(context, "editors", new SocketServlet(editors));
        context.addServletMapping("/documents/*", "editors");
        FilterDef filter = new FilterDef();
        filter.setFilterName("login");
        filter.setFilter(login());
        context.addFilterDef(filter);
        FilterMap everywhere = new FilterMap();
        everywhere.setFilterName("login");
        everywhere.addURLPattern("/*");
        context.addFilterMap(everywhere);
        tomcat.start();
        js.run("server = 'ws://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/documents'");
    }

    private Filter login() {
        return (request, response, chain) -> {
            String token = String.valueOf(request.getParameter("access_token"));
            handshakes.merge(token, 1, Integer::sum);
            if (!accepted.contains(token) && !acceptedOnce.remove(token)) {
                ((HttpServletResponse) response).setStatus(HttpServletResponse.SC_UNAUTHORIZED);
                return;
            }
            chain.doFilter(
                    new HttpServletRequestWrapper((HttpServletRequest) request) {
                        @Override
                        public Principal getUserPrincipal() {
                            return () -> "ann";
                        }
                    },
                    response);
        };
    }

    @AfterEach
    void stop() throws Exception {
        if (js != null) {
            js.close();
            tomcat.stop();
            tomcat.destroy();
        }
        editors.close();
        replica.close();
    }

    private static String token(String id, int seconds) {
        String claims = "{\"jti\":\"" + id + "\",\"exp\":" + (Instant.now().getEpochSecond() + seconds) + "}";
        return "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".";
    }

    /* Each page gets one socket with its first token, so it does not matter at which step of the test that token expires. */
    private void openWithShortTokens(String pages) throws IOException {
        js.run(pages + " = []");
        for (String kind : List.of("2", "3", "4", "y-websocket")) {
            String token = token(pages + kind, 2);
            acceptedOnce.add(token);
            js.run(pages + ".push(open('" + kind + "', '" + token + "')), true");
        }
    }

    private static String functionsOfTheManual() throws IOException {
        String page = Files.readString(Path.of("../docs/spring-boot.md"));
        int start = page.indexOf("function renewWebsocket");
        return String.join(
                ";", page.substring(start, page.indexOf("```", start)).lines().toList());
    }

    private int storedLength() {
        ReplicatedYDocument notes = editors.document("notes");
        return notes.read(document -> document.text("notes").value().length());
    }

    @Test
    void pagesThatRenew_comeAgainOnceAndLoseNothing_andTheOthersAreShutOutUntilTheyDo() throws Exception {
        js.run("renew = (() => {" + functionsOfTheManual()
                + "; return (page, token) => ('params' in page.provider ? renewWebsocket : renewHocuspocus)"
                + "(page.provider, token) })()");
        js.run("open = (kind, token) => {"
                + "const page = any(kind, kind === 'y-websocket' ? server : server + '?access_token=' + token, 'notes');"
                + "renew(page, token); return page }");
        js.run("hasExpired = page => page.events.includes('closed: the access has expired')");
        openWithShortTokens("staying");
        openWithShortTokens("leaving");
        js.until("(all = [...staying, ...leaving]).every(page => page.provider.synced || hasExpired(page))");

        String second = token("second", 3_600);
        accepted.add(second);
        js.run("staying.forEach(page => renew(page, '" + second + "'))");
        js.run("typed = 0, typing = setInterval(() => staying.forEach(page => (page.type('x'), typed++)), 100)");
        js.until("all.every(hasExpired)");
        js.run("clearInterval(typing), seen = leaving.map(page => page.text().length + 1).join()");
        js.run("leaving.forEach(page => page.type('y')), staying.forEach(page => (page.type('x'), typed++))");
        js.until("staying.every(page => page.text() === 'x'.repeat(typed))");
        js.run("await Promise.all(staying.map(page => page.saved()))");
        int typed = Integer.parseInt(js.run("typed"));
        assertEquals(typed, storedLength());
        assertEquals(4, handshakes.get(second));
        assertEquals(js.run("seen"), js.run("leaving.map(page => page.text().length).join()"));

        js.run("leaving.forEach(page => renew(page, '" + second + "'))");
        js.until("all.every(page => page.text().length === typed + 4)");
        assertEquals(typed + 4, storedLength());
        assertEquals("", js.run("thrown"));
    }
}
