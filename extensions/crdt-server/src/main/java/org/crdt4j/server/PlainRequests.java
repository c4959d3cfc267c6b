// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.crdt4j.spaces.socket.Handshake;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Offers each request that asks for no WebSocket to the routes, and passes the others on. */
final class PlainRequests extends Handler.Wrapper {

    private final HttpRoutes routes;

    PlainRequests(HttpRoutes routes) {
        this.routes = routes;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (request.getHeaders().contains(HttpHeader.UPGRADE, "websocket")) {
            return super.handle(request, response, callback);
        }
        Map<String, String> headers = new HashMap<>();
        request.getHeaders().forEach(field -> headers.putIfAbsent(field.getLowerCaseName(), field.getValue()));
        Handshake decoded;
        try {
            decoded = Handshake.of(request.getHttpURI().getPathQuery(), headers, null);
        } catch (IllegalArgumentException invalid) {
            Response.writeError(request, response, callback, HttpStatus.BAD_REQUEST_400, "The address is not UTF-8.");
            return true;
        }
        Optional<HttpRoutes.Reply> answer = routes.answer(request.getMethod(), decoded);
        if (answer.isEmpty()) {
            return super.handle(request, response, callback);
        }
        HttpRoutes.Reply reply = answer.orElseThrow();
        response.setStatus(reply.status());
        reply.headers().forEach(response.getHeaders()::put);
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, reply.body().length);
        Content.copy(Content.Source.from(divided(reply.body())), response, callback);
        return true;
    }

    private static ByteBuffer[] divided(byte[] body) {
        return IntStream.iterate(0, from -> from < body.length, from -> from + SocketServer.WRITE_BYTES)
                .mapToObj(from -> ByteBuffer.wrap(body, from, Math.min(SocketServer.WRITE_BYTES, body.length - from)))
                .toArray(ByteBuffer[]::new);
    }
}
