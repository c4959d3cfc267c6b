// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.history.SpaceHistory;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.postgresql.ds.PGSimpleDataSource;

/** Runs on the classes of 0.3.0 and of all later versions. A method that needs a later API says so in {@link AnySpaces}. */
public final class SpacesProgram implements AnySpaces {
    private static final int ALL = 10_000;

    private final Subjects subjects =
            new Subjects(Stream.of(CollectionWorkload.class, SequenceWorkload.class, YjsWorkload.class)
                    .map(Class::getName)
                    .toList());
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final Map<String, Presence> presences = new HashMap<>();
    private final List<String> losses = new CopyOnWriteArrayList<>();
    private Spaces spaces;
    private YEditors editors;
    private SocketServer server;

    @Override
    public AnySpaces serve(String name, String database) {
        open(builder(name).store(store(database)).keepHistory());
        SpaceEndpoint clients = SpaceEndpoint.builder(
                        spaces,
                        (token, handshake) -> Optional.of(token),
                        (user, space) -> user.equals(READER) ? Access.READ : Access.WRITE)
                .build();
        closing.push(clients::close);
        editors = YEditors.builder(spaces)
                .access(request -> YGrant.write("editor"))
                .build();
        closing.push(editors::close);
        server = SocketServer.builder()
                .port(0)
                .endpoint("/spaces", clients)
                .endpoint("/editors", editors)
                .start();
        closing.push(server::close);
        return this;
    }

    static JdbcStore store(String database) {
        if (!database.startsWith("jdbc:postgresql:")) {
            return JdbcStore.file(Path.of(database));
        }
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(database);
        return JdbcStore.of(source).createSchema();
    }

    @Override
    public AnySpaces connect(String user, Path file, int port) {
        ClientNetwork network = port == OFFLINE
                ? (token, session) -> CompletableFuture.failedFuture(new IOException("there is no network"))
                : ClientNetwork.webSocket(URI.create("ws://127.0.0.1:" + port + "/spaces"));
        open(builder(user).store(JdbcStore.file(file)).server(network, () -> user));
        return this;
    }

    private SpacesBuilder builder(String name) {
        return Spaces.builder(name)
                .replicas(subjects::register)
                .onLost(lost -> losses.add(lost.space() + " " + lost.reason()));
    }

    private void open(SpacesBuilder builder) {
        spaces = builder.open();
        closing.push(spaces::close);
    }

    @Override
    public int port() {
        return server.port();
    }

    private void store(String space, Runnable changes) {
        changes.run();
        Waiting.forResult(spaces.space(space).confirm(() -> {}));
    }

    @Override
    public void fill(String space) {
        store(space, () -> spaces.space(space).update(subjects::fill));
    }

    @Override
    public void change(String name, long seed, int changes) {
        Space space = spaces.space(name);
        Random random = new Random(seed);
        store(name, () -> {
            for (int change = 0; change < changes; change++) {
                subjects.change(space, space::update, random);
            }
        });
    }

    @Override
    public void add(String space, String element) {
        store(space, () -> spaces.space(space).set("words").add(element));
    }

    @Override
    public void writeUntilSnapshot(String space) {
        long before = spaces.stats().snapshots();
        Random random = new Random(0);
        Waiting.until("a snapshot of " + space, () -> {
            byte[] ballast = new byte[32_000];
            random.nextBytes(ballast);
            store(space, () -> spaces.space(space).register("ballast").assign(ballast));
            return spaces.stats().snapshots() > before;
        });
    }

    @Override
    public void delete(String space) {
        spaces.space(space).delete();
    }

    @Override
    public void sync(String space) {
        if (server == null) {
            Waiting.forResult(spaces.space(space).sync().synced());
        } else {
            store(space, spaces.space(space)::refresh);
        }
    }

    @Override
    public Map<String, String> values(String space) {
        return subjects.values(spaces.space(space));
    }

    @Override
    public List<String> words(String space) {
        return spaces.space(space).<String>set("words").snapshot().stream()
                .sorted()
                .toList();
    }

    @Override
    public List<String> catalogue() {
        List<String> lines = new ArrayList<>(spaces.list("", "", ALL));
        spaces.changes(0, ALL)
                .forEach(change -> lines.add(change.position() + " " + change.space() + " " + change.isDeleted()));
        return lines;
    }

    @Override
    public void label(String space, String label) {
        spaces.space(space).history().label(label);
    }

    @Override
    public Map<String, String> valuesAt(String space, String label) {
        return subjects.values(spaces.space(space).history().at(label));
    }

    @Override
    public List<String> history(String space) {
        SpaceHistory history = spaces.space(space).history();
        List<String> lines = new ArrayList<>(List.of(new TreeMap<>(history.labels()).toString()));
        history.revisions(ALL)
                .forEach(each ->
                        lines.add(each.number() + " " + each.time() + " " + each.author() + " " + each.objects()));
        return lines;
    }

    @Override
    public String status(String space) {
        SyncStatus status = spaces.space(space).sync().status();
        return status.state() + (status.hasUnsent() ? " unsent" : "");
    }

    @Override
    public List<String> reasonsOfSetAsideWork(String space) {
        return spaces.space(space).sync().setAside().stream()
                .map(work -> work.reason().message())
                .toList();
    }

    @Override
    public List<String> meet(String space) {
        Presence presence =
                presences.computeIfAbsent(space, name -> show(spaces.space(name).sync(), Map.of("row", "3")));
        return presence.others().stream()
                .map(peer -> peer.user() + " " + peer.state())
                .sorted()
                .toList();
    }

    /* The method is named "join" in the apps of 0.3.0, which today's servers still serve. */
    private static Presence show(SpaceSync sync, Map<String, String> state) {
        Method show = Stream.of(SpaceSync.class.getMethods())
                .filter(method -> method.getReturnType() == Presence.class)
                .findAny()
                .orElseThrow();
        try {
            return (Presence) show.invoke(sync, state);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public List<String> losses() {
        return List.copyOf(losses);
    }

    @Override
    public byte[] document(String name) {
        return editors.document(name).read(YDocument::encode);
    }

    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
