// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.Verdict;

/** Runs on the classes of 1.1.0 and of all later versions. */
public final class JudgeProgram implements AnyJudge {
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private volatile boolean holdsCommit;
    private Spaces spaces;
    private SpaceEndpoint endpoint;
    private SocketServer server;

    @Override
    public void serve(String database, String refusedObject) {
        spaces = Spaces.builder("judge")
                .store(holding(Store.class, SpacesProgram.store(database)))
                .lease(Duration.ofHours(1))
                .onLost(lost -> {})
                .open();
        endpoint = SpaceEndpoint.<String>builder(
                        spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                .rule((user, upload) ->
                        upload.names().contains(refusedObject) ? Verdict.refuse("not allowed") : Verdict.accept())
                .build();
        server = SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
    }

    private <T> T holding(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
                    if (holdsCommit && method.getName().equals("append") && hasChanges((List<?>) values[0])) {
                        begun.complete(null);
                        Waiting.forResult(resumed);
                    }
                    try {
                        Object result = method.invoke(real, values);
                        return result instanceof Store.Lease lease ? holding(Store.Lease.class, lease) : result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }

    private static boolean hasChanges(List<?> batch) {
        return batch.stream().anyMatch(each -> !((Store.Append) each).changes().isEmpty());
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public CompletableFuture<Void> holdCommit() {
        holdsCommit = true;
        return begun;
    }

    @Override
    public void resume() {
        resumed.complete(null);
    }

    @Override
    public CompletableFuture<Void> order() {
        Space job = spaces.space(JOB);
        return job.confirm(() -> job.counter("orders").increment());
    }

    @Override
    public long postponements() {
        return endpoint.refusals().get(SyncReason.Kind.SERVER_CANNOT_STORE);
    }

    @Override
    public void close() {
        resume();
        server.close();
        endpoint.close();
        spaces.close();
    }
}
