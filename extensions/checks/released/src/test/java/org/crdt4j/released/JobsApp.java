// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeById;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.Transaction;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.UploadRule;

/**
 * The application whose files {@link DevicesProgram} has recorded: its model, its server and its devices. Each user has the file {@code
 * USER.db} in one directory, beside {@code server.db}. Closing the application closes all that it has opened.
 */
final class JobsApp implements AutoCloseable {
    record Line(String id, String name, int quantity) {}

    record Job(String title, long price, @MergeById("id") List<Line> lines) {}

    /** A value whose class the strict server does not know. */
    record Stamp(String inspector, int grade) {}

    static final Line TILES = new Line("a", "tiles", 40);
    static final Line NAILS = new Line("b", "nails", 200);
    static final Job ROOF = new Job("Roof", 100, List.of(TILES, NAILS));

    private static final ClientNetwork NO_NETWORK =
            (token, session) -> CompletableFuture.failedFuture(new IOException("there is no network"));

    private static final int STRICT_MESSAGE_BYTES = 65_536;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Path directory;
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private volatile String revokedUser = "";
    private SpaceEndpoint endpoint;
    private int port;

    JobsApp(Path directory) {
        this.directory = directory;
    }

    /** Returns a value that is too large for the strict server, also when it is compressed. */
    static byte[] photo(long seed) {
        byte[] photo = new byte[STRICT_MESSAGE_BYTES + 1_024];
        new Random(seed).nextBytes(photo);
        return photo;
    }

    /** Writes the initial content of a space. */
    static void defaults(Transaction space) {
        space.<String>list("items").addAll(List.of("milk", "bread"));
        space.register("theme").assign("light");
        space.counter("credit").increment(10);
        space.text("notes").append("Welcome");
        space.document("plan").write(ROOF);
    }

    /** Starts a server that takes only small messages, does not know {@link Stamp}, and lets no client change the price of a job. */
    Spaces strictServer() {
        return serve(
                Codec.standard(),
                limits -> limits.maxMessageBytes(STRICT_MESSAGE_BYTES)
                        .rule(UploadRule.readOnly("job/", Job.class, "price")));
    }

    /** Starts a server that would take every change that the strict server does not take. */
    Spaces lenientServer() {
        return serve(codecWithStamp(), limits -> {});
    }

    /** Starts a server that takes large messages, and lets no client change the price of a job. */
    Spaces serverWithOnlyTheRule() {
        return serve(Codec.standard(), limits -> limits.rule(UploadRule.readOnly("job/", Job.class, "price")));
    }

    private Spaces serve(Codec codec, Consumer<SpaceEndpoint.Builder<String>> limits) {
        Spaces spaces = open(builder("server").codec(codec));
        SpaceEndpoint.Builder<String> clients = SpaceEndpoint.builder(
                spaces,
                (token, handshake) -> Optional.of(token),
                (user, space) -> user.equals(revokedUser) ? Access.NONE : Access.WRITE);
        limits.accept(clients);
        endpoint = clients.build();
        closing.push(endpoint::close);
        SocketServer server =
                SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
        closing.push(server::close);
        port = server.port();
        return spaces;
    }

    /** Takes the access to all spaces from one user of the running server. */
    void revoke(String user) {
        revokedUser = user;
        endpoint.accessChanged();
    }

    /** Gives all users of the running server access again. */
    void grantAll() {
        revoke("");
    }

    /** Returns the network that leads to the running server. */
    ClientNetwork network() {
        return ClientNetwork.webSocket(URI.create("ws://127.0.0.1:" + port + "/spaces"), HTTP);
    }

    Spaces online(String user) {
        return device(user, network());
    }

    Spaces offline(String user) {
        return device(user, NO_NETWORK);
    }

    Spaces device(String user, ClientNetwork network) {
        return open(builder(user).codec(codecWithStamp()).server(network, () -> user));
    }

    /** Opens the file of a user who has no account yet, and so no server. */
    Spaces beforeSignIn(String user) {
        return open(builder(user).codec(codecWithStamp()));
    }

    private SpacesBuilder builder(String name) {
        return Spaces.builder(name).store(JdbcStore.file(directory.resolve(name + ".db")));
    }

    private static Codec codecWithStamp() {
        return Codec.builder().register(Stamp.class, 100).build();
    }

    private Spaces open(SpacesBuilder builder) {
        Spaces spaces = builder.open();
        closing.push(spaces::close);
        return spaces;
    }

    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
