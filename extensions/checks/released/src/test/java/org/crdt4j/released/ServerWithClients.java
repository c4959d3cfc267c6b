// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.provider.Arguments;

/** Starts a server of a release or of today's version for each test, and connects clients of either version to it. */
abstract class ServerWithClients {
    static final String LIST = "list/family";

    final Processes processes = new Processes();

    @Parameter(0)
    ReleasedVersion release;

    @Parameter(1)
    boolean isServerUpgraded;

    @TempDir
    Path directory;

    AnySpaces server;

    /** Today's server takes the work of the apps of all releases. Today's client needs a server of the last release, or a later one. */
    static Stream<Arguments> releasesAndServers() {
        return Stream.concat(
                ReleasedVersion.live(ReleasedVersion.V0_3_0).stream().map(release -> Arguments.of(release, true)),
                Stream.of(Arguments.of(ReleasedVersion.last(), false)));
    }

    @BeforeEach
    void startServer() {
        startServer(isServerUpgraded);
    }

    final void startServer(boolean ofToday) {
        if (server != null) {
            server.close();
        }
        server = (ofToday ? processes.ofToday() : processes.of(release))
                .serve("server", directory.resolve("server.db").toString());
    }

    @AfterEach
    void close() {
        processes.close();
    }

    final AnySpaces oldClient(String user, int port) {
        return processes.of(release).connect(user, directory.resolve(user + ".db"), port);
    }

    final AnySpaces todaysClient(String user, int port) {
        return processes.ofToday().connect(user, directory.resolve(user + ".db"), port);
    }
}
