// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.verdict.Period;
import org.crdt4j.released.ReleasedVersion;

/** A device of a user, with the file of its client. */
public final class Device extends Member {
    private final String user;
    private boolean isSignedIn = true;

    Device(Cluster cluster, String name, String user) throws IOException {
        super(cluster, name);
        this.user = user;
    }

    public String user() {
        return user;
    }

    /** Starts a process without traffic: of a release or else of today, and with or without a server. The previous one must have ended. */
    public void startIdle(Optional<ReleasedVersion> release, boolean hasServer) throws IOException {
        isSignedIn = hasServer;
        if (release.isPresent()) {
            launchRelease(release.get());
        } else {
            launch();
        }
        process().awaitReady();
    }

    /** Sends new connections to a server. */
    public void use(Server server) {
        link().leadTo(server.endpointAddress());
    }

    /** Repairs the link, and spares the client its pause. */
    public void goOnline() {
        link().repair();
        process().tell(Command.RECONNECT);
    }

    /** Copies the file while the client runs. */
    public Path backUp() throws IOException, SQLException {
        Path backup =
                Files.createTempDirectory(cluster.setup().folder(), "backup").resolve("client.db");
        long start = System.nanoTime();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file() + "?busy_timeout=60000");
                Statement statement = connection.createStatement()) {
            statement.execute("vacuum into '" + backup + "'");
        }
        cluster.ledger().backedUp(name(), Period.since(start));
        return backup;
    }

    /** Replaces the file while no client runs. */
    public void restore(Path backup) throws IOException {
        Files.deleteIfExists(Path.of(file() + "-wal"));
        Files.deleteIfExists(Path.of(file() + "-shm"));
        Files.copy(backup, file(), StandardCopyOption.REPLACE_EXISTING);
    }

    private Path file() {
        return cluster.setup().folder().resolve(name() + ".db");
    }

    @Override
    List<String> arguments(String processName) {
        String endpoint = isSignedIn ? "ws://" + link().address() + "/spaces" : "";
        return List.of("client", processName, user, endpoint, file().toString());
    }
}
