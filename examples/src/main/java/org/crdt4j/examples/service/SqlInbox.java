// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * A queue in the table {@code inbox}, whose column {@code event} has JSON. A dead letter stays there with its reason in
 * {@code refused}, and comes again if you set that to null. Thread-safe.
 *
 * <p>Several nodes may read one queue. They need no lock, since an event counts once even if all of them get it.
 */
public final class SqlInbox implements Inbox {

    private static final int MAX_LENGTH = 250_000;

    private final Database database;
    private final String queue;

    /** Uses the rows that have a name in their column {@code queue}. */
    public SqlInbox(Database database, String queue) {
        this.database = database;
        this.queue = queue;
    }

    /** Puts an event at the end of the queue. */
    public void add(Event event) throws SQLException {
        add(Json.of(event));
    }

    /** Puts the JSON of an event at the end of the queue. Only the consumer checks it. */
    public void add(String json) throws SQLException {
        database.update("insert into inbox (queue, event) values (?, ?)", queue, json);
    }

    @Override
    public Optional<Message> poll(Duration wait) throws IOException, InterruptedException {
        Optional<Message> first = first();
        if (first.isPresent() || wait.isZero()) {
            return first;
        }
        Thread.sleep(wait.toMillis());
        return first();
    }

    private Optional<Message> first() throws IOException {
        String sql = "select seq, coalesce(substr(event, 1, ?), '') from inbox"
                + " where queue = ? and refused is null order by seq limit 1";
        try {
            return database.first(sql, row -> new Row(row.getLong(1), row.getString(2)), MAX_LENGTH + 1, queue);
        } catch (SQLException failure) {
            throw new IOException("the inbox cannot be read", failure);
        }
    }

    private final class Row implements Message {
        private final long seq;
        private final String json;

        Row(long seq, String json) {
            this.seq = seq;
            this.json = json;
        }

        @Override
        public Event event() {
            if (json.length() > MAX_LENGTH) {
                throw new IllegalArgumentException("an event has at most " + MAX_LENGTH + " characters");
            }
            return Json.event(json);
        }

        @Override
        public void acknowledge() throws IOException {
            update("delete from inbox where seq = ?", seq);
        }

        /* A reason can quote the event, and PostgreSQL stores no null character. */
        @Override
        public void reject(String reason) throws IOException {
            update("update inbox set refused = ? where seq = ?", reason.replace('\0', ' '), seq);
        }

        private void update(String sql, Object... values) throws IOException {
            try {
                database.update(sql, values);
            } catch (SQLException failure) {
                throw new IOException("the inbox cannot be changed", failure);
            }
        }
    }
}
