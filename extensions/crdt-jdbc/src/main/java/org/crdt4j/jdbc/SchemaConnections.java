// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The connections of a store on PostgreSQL. Once the tables are found, each statement on them names that schema. Thread-safe. */
final class SchemaConnections implements Connections {

    /** The tables of a store, and the path on which they were found. */
    record Place(SearchPath path, TableNames names) {}

    private final Connections source;
    private final AtomicReference<@Nullable Place> place = new AtomicReference<>();

    SchemaConnections(Connections source) {
        this.source = source;
    }

    /** Returns where the tables are, or null if they have not been found yet. */
    @Nullable
    Place place() {
        return place.get();
    }

    /** Sets where the tables are. Only the first call counts. */
    void found(SearchPath path, TableNames names) {
        place.compareAndSet(null, new Place(path, names));
    }

    @Override
    public <R extends @Nullable Object> R use(boolean writes, Session.Work<R> work) throws SQLException {
        return source.use(writes, session -> work.on(named(session)));
    }

    @Override
    public <R extends @Nullable Object> R send(long bytes, Session.Work<R> work) throws SQLException {
        return source.send(bytes, session -> work.on(named(session)));
    }

    private Session named(Session session) {
        Place known = place.get();
        if (known != null) {
            session.use(known.names);
        }
        return session;
    }

    @Override
    public void close() {
        source.close();
    }
}
