// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.processes.messages.Callback;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncStatus;

/**
 * Blocks more callbacks of one kind than the library has workers, each for a space or a connection of its own. Meanwhile the server and a
 * client must still get changes of another space confirmed, and hear of each other's.
 */
final class BlockedCallbacks implements AutoCloseable {
    private static final int COUNT = 10;
    private static final String OF_THE_SERVER = "changed by the server";

    private final ServerNode server;
    private final String prefix;
    private final Gate gate = new Gate();
    private final List<Spaces> clients = new ArrayList<>();
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final Map<String, Access> access = new ConcurrentHashMap<>();
    private final Map<String, Runnable> onLost = new ConcurrentHashMap<>();
    private final Spaces client;

    private BlockedCallbacks(ServerNode server, Callback kind) {
        this.server = server;
        prefix = "blocked/" + server.name + "/" + kind + "/";
        server.guests().setRule((user, space) -> access.getOrDefault(space, Access.WRITE));
        client = openClient(() -> Guests.name(""));
    }

    static void run(ServerNode server, Callback kind) {
        try (BlockedCallbacks blocked = new BlockedCallbacks(server, kind)) {
            blocked.check(kind);
        }
    }

    private void check(Callback kind) {
        List<Runnable> triggers = IntStream.range(0, COUNT)
                .mapToObj(number -> arrange(kind, number))
                .toList();
        boolean areAllBlocked = Waits.within(Waits.LIMIT.dividedBy(2), () -> {
            int[] missing = IntStream.range(0, COUNT)
                    .filter(number -> !gate.hasArrived(number))
                    .toArray();
            IntStream.of(missing).forEach(number -> Reports.attempt("causing a callback", triggers.get(number)::run));
            return missing.length == 0;
        });
        if (!areAllBlocked || !otherWorkGoesOn()) {
            Thread.getAllStackTraces().forEach((thread, stack) -> System.err.println(thread + " " + List.of(stack)));
            Reports.violation(
                    Promise.BLOCKING_IS_CONTAINED,
                    "a blocked " + kind + " delays "
                            + (areAllBlocked ? "another space" : "those of other spaces or connections"));
        }
    }

    /** Sets up one callback that blocks. Returns what causes its call, which is repeated until the call has come. */
    private Runnable arrange(Callback kind, int number) {
        Space atServer = server.spaces().space(prefix + number);
        Space atClient = client.space(prefix + number);
        Runnable block = () -> gate.block(number);
        String user = Guests.name(number);
        return switch (kind) {
            case SERVER_LISTENER -> listenAndChange(atServer, atClient, block);
            case CLIENT_LISTENER -> listenAndChange(atClient, atServer, block);
            case SERVER_CONFIRMATION -> () -> blockAfter(atServer.confirm(() -> change(atServer)), block);
            case CLIENT_CONFIRMATION -> () -> blockAfter(atClient.sync().confirm(() -> change(atClient)), block);
            case STATUS_LISTENER -> {
                subscriptions.add(atClient.sync().onStatus(status -> block.run()));
                yield () -> change(atClient);
            }
            case PRESENCE_LISTENER -> {
                subscriptions.add(atClient.sync().showPresence(Map.of()).onChange(others -> block.run()));
                yield () -> {};
            }
            case ON_LOST -> revokeWithUnsentChange(atServer, atClient, block);
            case AUTHENTICATOR -> {
                server.guests().setOnLogin(this::blockNumberedGuest);
                yield connect(() -> user, atClient.name());
            }
            case ACCESS_RULE -> {
                server.guests().setRule((guest, space) -> {
                    blockNumberedGuest(guest);
                    return Access.WRITE;
                });
                yield connect(() -> user, atClient.name());
            }
            case TOKEN_SUPPLIER ->
                connect(
                        () -> {
                            block.run();
                            return user;
                        },
                        atClient.name());
        };
    }

    private static void blockAfter(CompletableFuture<Void> confirmation, Runnable block) {
        var _ = confirmation.thenRun(block);
    }

    private Runnable listenAndChange(Space listened, Space changed, Runnable block) {
        Waits.until(
                "a listener is added",
                () -> Reports.attempt(
                        "listening",
                        () -> subscriptions.add(listened.counter("n").onChange(event -> block.run()))));
        return () -> change(changed);
    }

    /** Lets the client read the space until it has a change of the server and a refused one of its own, and then revokes the space. */
    private Runnable revokeWithUnsentChange(Space atServer, Space atClient, Runnable block) {
        String name = atClient.name();
        onLost.put(name, block);
        access.put(name, Access.READ);
        return () -> {
            boolean isReady = atClient.counter(OF_THE_SERVER).value() > 0
                    && atClient.sync().status().state() == SyncStatus.State.REFUSED;
            access.put(name, isReady ? Access.NONE : Access.READ);
            server.endpoint().accessChanged(name);
            if (!isReady) {
                atServer.counter(OF_THE_SERVER).increment();
                change(atClient);
            }
        };
    }

    private void blockNumberedGuest(String user) {
        IntStream.range(0, COUNT)
                .filter(number -> user.equals(Guests.name(number)))
                .forEach(gate::block);
    }

    private Runnable connect(Supplier<String> tokens, String space) {
        Spaces own = openClient(tokens);
        change(own.space(space));
        return own::reconnect;
    }

    private Spaces openClient(Supplier<String> tokens) {
        Spaces opened = Spaces.builder("guest")
                .store(new MemoryStore())
                .server(URI.create("ws://127.0.0.1:" + server.port() + "/spaces"), tokens)
                .onLost(lost -> onLost.getOrDefault(lost.space(), () -> {}).run())
                .open();
        clients.add(opened);
        return opened;
    }

    private boolean otherWorkGoesOn() {
        Space atServer = server.spaces().space(prefix + "other");
        Space atClient = client.space(atServer.name());
        AtomicBoolean isHeard = new AtomicBoolean();
        subscriptions.add(atClient.counter(OF_THE_SERVER).onChange(event -> isHeard.set(true)));
        long millis = Node.SHORT_WAIT.toMillis();
        return Waits.within(
                Waits.LIMIT.dividedBy(2),
                () -> Reports.attempt("working beside blocked callbacks", () -> {
                            client.reconnect();
                            atServer.confirm(() ->
                                            atServer.counter(OF_THE_SERVER).increment())
                                    .get(millis, TimeUnit.MILLISECONDS);
                            atClient.sync().confirm(() -> change(atClient)).get(millis, TimeUnit.MILLISECONDS);
                        })
                        && isHeard.get());
    }

    private static void change(Space space) {
        space.counter("n").increment();
    }

    @Override
    public void close() {
        gate.open();
        subscriptions.forEach(Subscription::close);
        clients.forEach(Spaces::close);
        server.guests().reset();
    }
}
