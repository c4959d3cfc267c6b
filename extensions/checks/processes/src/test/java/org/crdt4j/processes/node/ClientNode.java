// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.sync.SyncStatus;

/** A process that keeps spaces in a file of SQLite, and synchronises them with a server. */
final class ClientNode extends Node {
    private final Spaces spaces;
    private final boolean hasServer;
    private volatile String token;

    /** Opens the file, and without a server if the address of the endpoint is empty. */
    ClientNode(String name, String user, URI endpoint, Path file, Setup setup) {
        super(name, setup);
        token = user;
        hasServer = endpoint.isAbsolute();
        SpacesBuilder builder = builder(user).store(JdbcStore.file(file));
        spaces = (hasServer ? builder.server(endpoint, () -> token) : builder).open();
    }

    @Override
    boolean hasServer() {
        return hasServer;
    }

    @Override
    Spaces spaces() {
        return spaces;
    }

    @Override
    boolean isServer() {
        return false;
    }

    @Override
    int port() {
        return 0;
    }

    @Override
    CompletableFuture<Void> confirm(Space space, String id, Runnable changes) {
        return space.sync().confirm(() -> {
            var _ = space.confirm(changes).thenRun(() -> Reports.send(Report.Type.SAVED_ON_DEVICE, id));
        });
    }

    @Override
    void catchUp(Space space) throws ExecutionException, InterruptedException, TimeoutException {
        space.sync().synced().get(SHORT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Gives up refused changes, as the manual tells an application to. */
    @Override
    Optional<String> unsettled(SpaceName space, Content content) {
        SyncStatus status = space.in(spaces).sync().status();
        if (space == SpaceName.READ_ONLY && status.state() == SyncStatus.State.REFUSED) {
            reportLost(space.name(), "reset", space.in(spaces).sync().reset());
        }
        SyncStatus.State expected = space == SpaceName.SECRET ? SyncStatus.State.DENIED : SyncStatus.State.STORED;
        return status.state() == expected ? Optional.empty() : Optional.of(status.toString());
    }

    @Override
    void doChores(RandomGenerator random) {
        SpaceName.SHARED_1.in(spaces).sync().showPresence(Map.of("cursor", String.valueOf(random.nextInt(100))));
    }

    @Override
    Object run(Command command, List<String> arguments) {
        switch (command) {
            case RECONNECT -> spaces.reconnect();
            case WRITE_TOO_MUCH -> writeTooMuch(spaces.space(arguments.get(0)));
            case SIGN_IN -> token = arguments.get(0);
            case REASON -> {
                return spaces.space(arguments.get(0))
                        .sync()
                        .report()
                        .reason()
                        .map(reason -> reason.kind().name())
                        .orElse("none");
            }
            case STATE -> {
                return spaces.space(arguments.get(0)).sync().status().state();
            }
            case COUNT_SET_ASIDE -> {
                return spaces.space(arguments.get(0)).sync().setAside().size();
            }
            default -> throw new IllegalArgumentException("a client cannot " + command);
        }
        return "";
    }

    private void writeTooMuch(Space space) {
        space.<String>register("oversized").assign("x".repeat(Setup.MAX_MESSAGE_BYTES + 1));
        Waits.until("the value is refused", () -> {
            spaces.reconnect();
            return space.sync().status().state() == SyncStatus.State.REFUSED;
        });
        space.register("oversized").delete();
    }

    @Override
    void close() {
        spaces.close();
    }
}
