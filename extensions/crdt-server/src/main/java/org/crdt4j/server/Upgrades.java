// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.link.Links;
import org.crdt4j.spaces.socket.link.Origins;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.core.Configuration;
import org.eclipse.jetty.websocket.core.WebSocketComponents;
import org.eclipse.jetty.websocket.core.server.Handshaker;
import org.eclipse.jetty.websocket.core.server.ServerUpgradeRequest;
import org.eclipse.jetty.websocket.core.server.ServerUpgradeResponse;
import org.eclipse.jetty.websocket.core.server.WebSocketNegotiator;

/** Answers HTTP requests: with a WebSocket of the endpoint that the path names, or with the reason why not. */
final class Upgrades extends Handler.Abstract {

    private final List<Map.Entry<String, Links>> longestFirst;
    private final Origins origins;
    private final StalledSockets stalled;
    private final Handshaker handshaker = Handshaker.newInstance();
    private final WebSocketComponents components = new WebSocketComponents();
    private final Configuration.ConfigurationCustomizer sockets = new Configuration.ConfigurationCustomizer();

    Upgrades(Map<String, Links> endpoints, Origins origins, StalledSockets stalled) {
        this.stalled = stalled;
        this.longestFirst = endpoints.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getKey().length()))
                .toList();
        this.origins = origins;
        sockets.setIdleTimeout(Duration.ofMinutes(5)); // only for a socket that does not close; the link pings
        sockets.setMaxFrameSize(SocketServer.WRITE_BYTES); // Jetty divides longer frames, in both directions
        addBean(components);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws IOException {
        String path = request.getHttpURI().getPath();
        if (!handshaker.isWebSocketUpgradeRequest(request)) {
            int status = path.equals("/") ? HttpStatus.OK_200 : HttpStatus.UPGRADE_REQUIRED_426;
            return answer(response, callback, status, "This is a WebSocket server.");
        }
        for (Map.Entry<String, Links> endpoint : longestFirst) {
            String mount = endpoint.getKey();
            if (path.equals(mount) || path.startsWith(mount + "/")) {
                return upgrade(request, response, callback, endpoint.getValue(), path.substring(mount.length()));
            }
        }
        return answer(response, callback, HttpStatus.NOT_FOUND_404, "There is no endpoint at this path.");
    }

    private boolean upgrade(Request request, Response response, Callback callback, Links links, String path)
            throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (HttpField field : request.getHeaders()) {
            String separator = field.getHeader() == HttpHeader.COOKIE ? "; " : ", ";
            headers.merge(field.getLowerCaseName(), field.getValue(), (first, next) -> first + separator + next);
        }
        String query = request.getHttpURI().getQuery();
        Handshake handshake;
        try {
            handshake = Handshake.of(query == null ? path : path + "?" + query, headers, null);
        } catch (IllegalArgumentException invalid) {
            return answer(response, callback, HttpStatus.BAD_REQUEST_400, "The address is not UTF-8.");
        }
        if (!origins.allow(handshake)) {
            origins.logRefusal(handshake);
            return answer(response, callback, HttpStatus.FORBIDDEN_403, "This page is not among the server's origins.");
        }
        WebSocketNegotiator negotiator = new WebSocketNegotiator.AbstractNegotiator() {
            @Override
            public JettyWire negotiate(ServerUpgradeRequest upgrade, ServerUpgradeResponse answer, Callback done) {
                answer.setExtensions(List.of()); // compression takes 300 KB outside the heap for each socket
                // A browser that has offered subprotocols drops a socket without one. The servers on Node.js take the
                // first.
                upgrade.getSubProtocols().stream().findFirst().ifPresent(answer::setAcceptedSubProtocol);
                JettyWire wire = new JettyWire(links, handshake, stalled);
                stalled.add(
                        wire, request.getConnectionMetaData().getConnection().getEndPoint());
                return wire;
            }
        };
        return handshaker.upgradeRequest(negotiator, withoutAddress(request), response, callback, components, sockets);
    }

    /* The handshake has the address already. Jetty would make a java.net.URI of it, which refuses what browsers do not escape. */
    private static Request withoutAddress(Request request) {
        return Request.serveAs(
                request, HttpURI.build(request.getHttpURI(), "/", null, null).asImmutable());
    }

    private static boolean answer(Response response, Callback callback, int status, String text) {
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
        Content.Sink.write(response, true, text + "\n", callback);
        return true;
    }
}
