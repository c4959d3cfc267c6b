// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.Optional;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.sync.Access;

/** A server of spaces that also serves devices. */
final class EndpointPart extends SpacesPart {

    static final String PATH = "/spaces";

    private final int port;
    private SpaceEndpoint endpoint;
    private SocketServer server;

    EndpointPart(String name, String url, int port) {
        super(name, pool(url));
        this.port = port;
        listen();
    }

    private synchronized void listen() {
        endpoint = SpaceEndpoint.<String>builder(
                        spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                .build();
        server = SocketServer.builder()
                .host("127.0.0.1")
                .port(port)
                .endpoint(PATH, endpoint)
                .start();
    }

    private synchronized void stopListening() {
        server.close();
        endpoint.close();
    }

    @Override
    public synchronized String report() {
        return super.report() + Reports.of(server);
    }

    @Override
    public Object answer(String command) {
        switch (command) {
            case "listen" -> listen();
            case "stop listening" -> stopListening();
            default -> {
                return super.answer(command);
            }
        }
        return "";
    }

    @Override
    public void close() {
        stopListening();
        super.close();
    }
}
