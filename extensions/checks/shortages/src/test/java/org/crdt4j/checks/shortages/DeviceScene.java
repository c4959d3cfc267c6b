// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A device with an SQLite file and its server on PostgreSQL, of which either is the child. */
final class DeviceScene extends Scene {

    private final String url = Servers.newSchema();
    private final String port = freePort();
    private final Path folder;
    private final boolean isChildTheDevice;
    private int devices;

    DeviceScene(Path folder, boolean isChildTheDevice) {
        this.folder = folder;
        this.isChildTheDevice = isChildTheDevice;
    }

    private List<String> device(int number) {
        return List.of("device", folder.resolve("device-" + number + ".db").toString(), port);
    }

    private List<String> server() {
        return List.of("endpoint", url, port);
    }

    @Override
    List<String> child() {
        return isChildTheDevice ? device(0) : server();
    }

    @Override
    Side startPeer(Run run) {
        return run.healthyService(isChildTheDevice ? server() : device(0));
    }

    @Override
    void disconnect(Run run) {
        if (isChildTheDevice) {
            run.ask(run.peer(), "stop listening");
        }
    }

    @Override
    void reconnect(Run run) {
        if (isChildTheDevice) {
            run.ask(run.peer(), "listen");
        }
    }

    @Override
    void check(Run run) {
        if (isChildTheDevice) {
            disconnect(run);
            reconnect(run);
            run.checkExchange();
        } else {
            try (Side newcomer = Side.here("newcomer", device(++devices))) {
                run.awaitAllWrites(newcomer);
            }
        }
        run.awaitYes(run.child(), "is healthy");
    }

    @Override
    Optional<Content> stored() {
        return isChildTheDevice ? Optional.empty() : contentOf(List.of("spaces", url));
    }
}
