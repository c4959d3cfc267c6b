// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncStatus;

/** Servers and their clients in one process. A token is the name of its user, who may write until a test says otherwise. */
public final class Devices implements AutoCloseable {

    /** One server. */
    public record Server(Processes.Running process, SpaceEndpoint endpoint) {

        public Space space(String name) {
            return process.space(name);
        }

        /** Lets time pass. */
        public void tick(Duration time) {
            for (long left = time.toMillis() / 100; left > 0; left--) {
                endpoint.tick();
            }
        }
    }

    /** One run of a client. */
    public record Device(Spaces spaces, Cable cable, Line line, Store store, List<LostChangesException> losses) {

        public Space space(String name) {
            return spaces.space(name);
        }

        /** Waits until it has exchanged all changes of a space with the server. */
        public Space synced(String name) {
            Processes.done(space(name).sync().synced());
            return space(name);
        }

        /** Like {@link #synced}, at a server that may tell the client to try again later. */
        public Space syncedAt(Server server, String name) {
            cable.cut();
            cable.leadTo(server.endpoint);
            goOnline();
            CompletableFuture<Void> synced = space(name).sync().synced();
            Line.until(() -> {
                spaces.reconnect();
                cable.fire(delay -> delay.toSeconds() < 15);
                return synced.isDone();
            });
            synced.join();
            return space(name);
        }

        public SyncStatus status(String name) {
            return space(name).sync().status();
        }

        public SyncStatus await(String name, SyncStatus.State state) {
            AtomicReference<SyncStatus> seen = new AtomicReference<>();
            Line.until(() -> seen.updateAndGet(before -> status(name)).state() == state);
            return seen.get();
        }

        /** Cuts the cable, and waits until the client has noticed. */
        public void goOffline(String name) {
            cable.cut();
            // a client that has just started is offline too, but the server's greeting may still reach it
            Line.until(() -> !await(name, SyncStatus.State.OFFLINE).reason().equals("the client is connecting"));
        }

        /** Mends the cable, and waits until the client has connected. */
        public void goOnline() {
            int before = cable.connections.get();
            cable.mend();
            Line.until(() -> {
                spaces.reconnect();
                return cable.connections.get() > before;
            });
        }
    }

    /** By user and space, as in {@code "ann list"}. */
    public final Map<String, Access> access = new ConcurrentHashMap<>();

    public final Set<String> expired = ConcurrentHashMap.newKeySet();
    private final List<AutoCloseable> all = new ArrayList<>();

    public Server server(Store store) {
        return server(store, builder -> builder, builder -> builder);
    }

    /** Starts a server. What follows a slash in a token is ignored. */
    public Server server(
            Store store, UnaryOperator<SpacesBuilder> settings, UnaryOperator<SpaceEndpoint.Builder<String>> limits) {
        Processes processes = new Processes(store);
        Processes.Running process = processes.start(settings);
        SpaceEndpoint endpoint = limits.apply(SpaceEndpoint.<String>builder(
                        process.spaces(),
                        (token, handshake) ->
                                expired.contains(token) ? Optional.empty() : Optional.of(token.split("/", 2)[0]),
                        (user, space) -> access.getOrDefault(user + " " + space, Access.WRITE)))
                .build();
        all.add(0, processes);
        all.add(0, endpoint);
        return new Server(process, endpoint);
    }

    public Device device(String user, Server server) {
        return device(() -> user, new Cable(server.endpoint), new MemoryStore());
    }

    public Device device(Supplier<String> tokens, Cable cable, Store store) {
        Line line = new Line(store);
        List<LostChangesException> losses = new CopyOnWriteArrayList<>();
        Spaces spaces = Spaces.builder("device")
                .store(line.store())
                .server(cable, tokens)
                .patience(Processes.LONG)
                .onLost(losses::add)
                .open();
        all.add(0, spaces);
        return new Device(spaces, cable, line, store, losses);
    }

    /** Returns a store with the spaces and marks that another has now, as a restored backup has. */
    public static MemoryStore backup(Store store) {
        return copyInto(new MemoryStore(), store);
    }

    /** Like {@link #backup}, but with the same identities, as a disk image has. They are all free. */
    public static MemoryStore image(Store store) {
        Deque<Long> replicaIds = new ArrayDeque<>(new TreeSet<>(store.identities()));
        SplittableRandom tags = new SplittableRandom();
        MemoryStore copy = new MemoryStore(
                InstantSource.system(), () -> replicaIds.isEmpty() ? tags.nextLong() : replicaIds.remove());
        List<Store.Lease> leases = new ArrayList<>();
        while (!replicaIds.isEmpty()) {
            leases.add(copy.lease(Duration.ofDays(1)));
        }
        leases.forEach(Store.Lease::release);
        return copyInto(copy, store);
    }

    private static MemoryStore copyInto(MemoryStore copy, Store store) {
        Store.Lease lease = copy.lease(Duration.ofDays(1));
        List<String> names = new ArrayList<>(store.list("", "", Integer.MAX_VALUE));
        names.add(Secrets.SPACE);
        for (String space : names) {
            Store.Log log = store.read(space, 0);
            List<Store.Change> changes = new ArrayList<>();
            for (int deleted = 0; deleted < log.head().generation(); deleted++) {
                copy.delete(space);
            }
            if (log.snapshot() != null) {
                throw new IllegalStateException("only logs without a snapshot can be copied");
            }
            log.entries().forEach(entry -> changes.add(new Store.Change(entry.author(), entry.data())));
            Map<String, byte[]> marks = new HashMap<>();
            store.marks(space, "", "", Integer.MAX_VALUE).forEach(mark -> marks.put(mark.name(), mark.value()));
            try {
                lease.append(List.of(new Store.Append(space, log.head().generation(), changes, marks)));
            } catch (FencedException impossible) {
                throw new AssertionError(impossible);
            }
        }
        lease.release();
        return copy;
    }

    @Override
    public void close() {
        for (AutoCloseable each : all) {
            try {
                each.close();
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
        }
    }
}
