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
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.verdict.Period;

/** A device of a user, with the file of its client. */
public final class Device extends Member {
    private final String user;

    Device(Cluster cluster, String name, String user) throws IOException {
        super(cluster, name);
        this.user = user;
    }

    public String user() {
        return user;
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
        return List.of("client", processName, user, "ws://" + link().address() + "/spaces", file().toString());
    }
}
