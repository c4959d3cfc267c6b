// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.IOException;
import java.util.List;

/** A server. Behind PgBouncer it has a second link, on which it listens. */
public final class Server extends Member {
    private final Link directLink = new Link();

    Server(Cluster cluster, String name) throws IOException {
        super(cluster, name);
        followPrimary();
    }

    /** Sends new connections to the database that is the primary now. */
    public void followPrimary() {
        link().leadTo(cluster.database().addressForPools());
        directLink.leadTo(cluster.database().addressOfPrimary());
    }

    public Link directLink() {
        return directLink;
    }

    String endpointAddress() {
        return "127.0.0.1:" + process().awaitReady();
    }

    @Override
    List<String> arguments(String processName) {
        Database database = cluster.database();
        String options = cluster.setup().usesPgBouncer() ? "&prepareThreshold=0" : "";
        return List.of(
                "server", processName, database.url(link().address()) + options, database.url(directLink.address()));
    }

    @Override
    public void close() {
        super.close();
        directLink.close();
    }
}
