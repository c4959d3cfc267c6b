// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.processes.messages.Callback;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.AccessRules;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.model.StockWorkload;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.StoreException;
import org.postgresql.ds.PGSimpleDataSource;

/** A process that keeps spaces in PostgreSQL, and serves clients. */
final class ServerNode extends Node {
    private final HikariDataSource pool = new HikariDataSource();
    private final AccessRules rules;
    private final Guests guests = new Guests();
    private final FeedReader feed = new FeedReader();
    private final AbandonedCarts carts = new AbandonedCarts(name);
    private Spaces spaces;
    private SpaceEndpoint endpoint;
    private FollowedTable table;
    private final SocketServer sockets;

    ServerNode(String name, String poolUrl, String directUrl, Setup setup) {
        super(name, setup);
        rules = new AccessRules(setup.folder());
        pool.setJdbcUrl(poolUrl);
        pool.setMaximumPoolSize(name.startsWith("server1") ? 2 : 5); // two is the least that the manual allows
        pool.setConnectionTimeout(SHORT_WAIT.toMillis());
        pool.setValidationTimeout(1_000);
        pool.setInitializationFailTimeout(-1);
        Waits.until("the spaces open", () -> Reports.attempt("opening", () -> spaces = open(directUrl)));
        Waits.until("the endpoint opens", () -> Reports.attempt("opening", () -> endpoint = openEndpoint()));
        Waits.until(
                "the follower starts", () -> Reports.attempt("opening", () -> table = new FollowedTable(spaces, pool)));
        sockets = SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
    }

    private Spaces open(String directUrl) {
        PGSimpleDataSource direct = new PGSimpleDataSource();
        direct.setUrl(directUrl);
        JdbcStore store = setup.usesPgBouncer() ? JdbcStore.of(pool, direct) : JdbcStore.of(pool);
        SpacesBuilder builder = builder(name)
                .store(store.createSchema())
                .timeToLive(AbandonedCarts.OBJECT, AbandonedCarts.TIME_TO_LIVE);
        if (setup.keepsHistory()) {
            builder.keepHistory();
        }
        if (setup.reclaimsRights()) {
            builder.reclaimRightsAfterRestore();
        }
        return builder.open();
    }

    /** The token of a user is the name of that user. */
    private SpaceEndpoint openEndpoint() {
        SpaceEndpoint.Builder<String> builder = SpaceEndpoint.<String>builder(
                        spaces,
                        (token, handshake) -> Optional.of(guests.authenticate(token)),
                        (user, space) -> Guests.isGuest(user)
                                ? guests.access(user, space)
                                : rules.of(user, SpaceName.valueOf(space)))
                .maxMessageBytes(Setup.MAX_MESSAGE_BYTES)
                .clock(this::now);
        if (setup.hasRules()) {
            OrderCommands.addRules(builder);
        }
        return builder.build();
    }

    @Override
    Spaces spaces() {
        return spaces;
    }

    SpaceEndpoint endpoint() {
        return endpoint;
    }

    Guests guests() {
        return guests;
    }

    @Override
    boolean isServer() {
        return true;
    }

    @Override
    int port() {
        return sockets.port();
    }

    @Override
    CompletableFuture<Void> confirm(Space space, String id, Runnable changes) {
        return space.confirm(changes);
    }

    @Override
    void catchUp(Space space) {
        space.refresh();
    }

    @Override
    Optional<String> unsettled(SpaceName space, Content content) {
        feed.read(spaces);
        return spaces.stats().isStoring()
                ? feed.missed(space, content).or(() -> table.difference(space, content))
                : Optional.of("is not storing");
    }

    @Override
    void doChores(RandomGenerator random) throws InterruptedException {
        feed.read(spaces);
        if (random.nextInt(4) == 0) {
            carts.add(spaces);
        }
        Space space = SpaceName.BUSY.get(random.nextInt(SpaceName.BUSY.size())).in(spaces);
        space.boundedCounter(StockWorkload.NAME).requestRights(random.nextLong(1, 6), Duration.ofMillis(200));
    }

    @Override
    Object run(Command command, List<String> arguments) throws IOException {
        switch (command) {
            case IMPORT -> {
                return Imports.run(this);
            }
            case DELETE -> spaces.space(arguments.get(0)).delete();
            case ACCESS_CHANGED -> endpoint.accessChanged(arguments.get(0));
            case LABEL -> {
                return HistoryCheck.label(spaces.space(arguments.get(0)), arguments.get(1));
            }
            case FIND_UNEXPIRED -> {
                return AbandonedCarts.unexpired(spaces.store());
            }
            case CHECK_HISTORY -> HistoryCheck.run(spaces.space(arguments.get(0)));
            case BLOCK_CALLBACKS -> BlockedCallbacks.run(this, Callback.valueOf(arguments.get(0)));
            default -> throw new IllegalArgumentException("a server cannot " + command);
        }
        return "";
    }

    @Override
    void close() {
        sockets.close();
        endpoint.close();
        table.close();
        try {
            spaces.close();
        } catch (StoreException late) { // no fault of a round lasts as long as the patience
            Reports.violation(Promise.DURABLE, "closing has given up although the database was back: " + late);
        }
    }
}
