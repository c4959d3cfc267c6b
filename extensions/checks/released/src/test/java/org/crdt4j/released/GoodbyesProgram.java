// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReport;

/** Runs on today's classes and on those of the last release. */
public final class GoodbyesProgram implements AnyGoodbyes {
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private Spaces spaces;
    private SpaceEndpoint endpoint;
    private volatile String token;

    @Override
    public int serve() {
        spaces = Spaces.builder("server").store(new MemoryStore()).open();
        closing.push(spaces::close);
        endpoint = SpaceEndpoint.builder(spaces, (shown, handshake) -> userOf(shown), (user, space) -> Access.WRITE)
                .build();
        closing.push(endpoint::close);
        SocketServer server =
                SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
        closing.push(server::close);
        return server.port();
    }

    private static Optional<String> userOf(String token) {
        if (token.equals(FAILING)) {
            throw new IllegalStateException("the directory of users is down");
        }
        return Optional.of(token).filter(user -> !user.equals(WRONG));
    }

    @Override
    public void closeEndpoint() {
        endpoint.close();
    }

    @Override
    public void connect(int port, String firstToken) {
        token = firstToken;
        spaces = Spaces.builder("client")
                .store(new MemoryStore())
                .server(URI.create("ws://127.0.0.1:" + port + "/spaces"), () -> token)
                .open();
        closing.push(spaces::close);
    }

    @Override
    public void logIn(String newToken) {
        token = newToken;
    }

    @Override
    public String report() {
        SyncReport report = spaces.space("list").sync().report();
        return report.reason()
                .map(reason -> reason.kind() + ": " + reason.message())
                .orElse(report.status().state().name());
    }

    @Override
    public void close() {
        closing.forEach(Runnable::run);
    }
}
