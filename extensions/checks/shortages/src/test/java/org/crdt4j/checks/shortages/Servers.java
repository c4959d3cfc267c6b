// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.jdbc.testing.PostgresCluster;

/** The database and the broker that all runs share. Each starts when it is first needed. */
final class Servers {

    private static PostgresCluster database;
    private static LocalBroker broker;

    private Servers() {}

    /** Returns the URL of an empty schema. */
    static synchronized String newSchema() {
        if (database == null) {
            database = PostgresCluster.start("fsync=off", "max_connections=300");
        }
        return database.newSchema();
    }

    /** Returns the address of the broker. */
    static synchronized String broker() {
        if (broker == null) {
            try {
                broker = new LocalBroker();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return broker.address();
    }

    static synchronized void stop() throws IOException {
        if (database != null) {
            database.close();
            database = null;
        }
        if (broker != null) {
            broker.close();
            broker = null;
        }
    }
}
