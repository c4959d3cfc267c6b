// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;

/** Two servers on one database, and three users with a device each, all on the thread of the test. */
final class World implements AutoCloseable {

    static final List<String> SPACES = List.of("family", "news", "diary");

    /** What a story sets at its servers and devices. */
    interface Application {

        default SpacesBuilder spaces(SpacesBuilder builder, boolean isServer) {
            return builder;
        }

        default SpaceEndpoint.Builder<String> endpoint(SpaceEndpoint.Builder<String> builder) {
            return builder;
        }

        /** Returns whether a device has a server from its first start. */
        default boolean startsSignedIn(String user) {
            return true;
        }

        /** Sees each server when it has started. */
        default void started(Run server) {}

        /** Sees each frame that a server sends, with a character for each byte. */
        default void sent(String user, String bytes) {}
    }

    final Application application;
    final Model model = new Model();
    final Agenda agenda;
    final Disk database;
    final List<Server> servers;
    final List<Device> devices;
    final List<Wire> wires = new ArrayList<>();
    /** The users whose tokens are refused now. */
    final Set<String> expired = new HashSet<>();

    /** When a server has last answered a request. */
    long answeredAt;

    private final Map<String, Integer> counts;
    private final List<Supplier<String>> trace = new ArrayList<>();
    /* The product catches what is thrown inside it. */
    private final List<String> failures = new ArrayList<>();

    World(long seed, Map<String, Integer> counts) {
        this(seed, counts, new Application() {});
    }

    World(long seed, Map<String, Integer> counts, Application application) {
        this.application = application;
        this.counts = counts;
        agenda = new Agenda(seed);
        database = new Disk("database", agenda, model);
        servers = List.of(new Server("east"), new Server("west"));
        devices = List.of(new Device("ann"), new Device("bob"), new Device("cy"));
    }

    void count(String what) {
        count(what, 1);
    }

    void count(String what, int times) {
        counts.merge(what, times, Integer::sum);
    }

    void note(Supplier<String> event) {
        long now = agenda.now();
        trace.add(() -> now + " " + event.get());
    }

    List<String> trace() {
        return List.copyOf(trace).stream().map(Supplier::get).toList();
    }

    void fail(String problem) {
        failures.add(problem);
    }

    Stream<Run> runs() {
        return Stream.concat(
                servers.stream().map(each -> each.run), devices.stream().map(each -> each.run));
    }

    void pass(long millis) {
        agenda.pass(millis, () -> {
            servers.forEach(each -> each.run.planCommit());
            devices.forEach(each -> each.run.planCommit());
            if (!failures.isEmpty()) {
                throw new AssertionError(failures.get(0));
            }
        });
    }

    void kill(Run run) {
        run.kill();
        wires.stream().filter(wire -> wire.leadsTo(run)).forEach(Wire::close);
        wires.removeIf(wire -> wire.leadsTo(run));
    }

    @Override
    public void close() {
        runs().forEach(Run::kill);
    }

    final class Server {

        final String name;
        Run run;
        SpaceEndpoint endpoint;
        Duration skew = Duration.ZERO;

        Server(String name) {
            this.name = name;
            start();
        }

        void start() {
            run = new Run(name, agenda, database);
            InstantSource clock = () -> agenda.instant().plus(skew);
            Spaces spaces = run.start(
                            application.spaces(Spaces.builder(name), true).replicas(replica -> replica.time(clock)))
                    .spaces();
            endpoint = application
                    .endpoint(SpaceEndpoint.<String>builder(
                                    spaces,
                                    (token, handshake) ->
                                            expired.contains(token) ? Optional.empty() : Optional.of(token),
                                    model::access)
                            .maxMessageBytes(64 << 10)
                            .clock(clock))
                    .build();
            run.every(100, endpoint::tick);
            application.started(run);
        }
    }

    final class Device {

        final String name;
        final Disk file;
        Run run;
        boolean isOffline;
        boolean isSignedIn;
        Duration skew = Duration.ZERO;

        /** The server of its next connections, or null if they go to any. */
        Server server;

        Device(String name) {
            this.name = name;
            file = new Disk(name, agenda, model);
            file.onDelete = space -> {
                note(() -> name + " drops " + space);
                if (!model.dropped(name, space)) {
                    fail(name + " has dropped " + space + " without a reason");
                }
            };
            isSignedIn = application.startsSignedIn(name);
            if (!isSignedIn) {
                prepareFile(builder());
            }
            start();
        }

        void start() {
            run = new Run(name, agenda, file);
            run.start(isSignedIn ? builder().server(new Network(this, run), () -> name) : builder());
        }

        private SpacesBuilder builder() {
            SpacesBuilder builder = application.spaces(Spaces.builder(name), false);
            /* A device counts on with its ticker when its date is set back, so that has to follow the virtual time too. */
            builder.replicas(replica -> replica.ticker(() -> agenda.millis() * 1_000_000));
            return isSignedIn ? builder : builder.replicas(replica -> replica.time(agenda));
        }

        /** Ends the app that has run without a server, and starts it with one. */
        void signIn() {
            kill(run);
            run.line.expire();
            isSignedIn = true;
            prepareFile(builder().server(new NoNetwork(), () -> name));
            start();
        }

        /* Spaces without threads skip the work of a start, such as preparing a file for a server. So real ones are opened once. */
        private void prepareFile(SpacesBuilder builder) {
            builder.store(file.unrecorded()).open().close();
        }
    }

    private final class NoNetwork implements ClientNetwork {

        @Override
        public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
            return CompletableFuture.failedFuture(new IOException("there is no network"));
        }

        @Override
        public InstantSource clock() {
            return agenda;
        }

        @Override
        public void schedule(Duration delay, Runnable task) {}
    }

    private final class Network implements ClientNetwork {

        private final Device device;
        private final Run run;

        Network(Device device, Run run) {
            this.device = device;
            this.run = run;
        }

        @Override
        public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
            if (device.isOffline) {
                return CompletableFuture.failedFuture(new IOException("there is no network"));
            }
            Server server = device.server != null
                    ? device.server
                    : servers.get(agenda.random(device.name + " network").nextInt(servers.size()));
            note(() -> token + " connects to " + server.name);
            Wire wire = new Wire(agenda, new Guard(World.this, token), run, session, server.run, server.endpoint);
            wires.add(wire);
            return CompletableFuture.completedFuture(wire.up);
        }

        @Override
        public InstantSource clock() {
            return () -> agenda.instant().plus(device.skew);
        }

        /* The client spreads its pauses by a generator of its own, so all but its beat are drawn again from the seed. */
        @Override
        public void schedule(Duration delay, Runnable task) {
            long millis = delay.toMillis() == 15_000
                    ? 15_000
                    : 100 + agenda.random(device.name + " network").nextInt(1_500);
            run.whileAlive(step -> agenda.after(millis, step)).execute(task);
        }
    }
}
