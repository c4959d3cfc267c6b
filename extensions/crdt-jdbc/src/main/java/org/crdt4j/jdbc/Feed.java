// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.crdt4j.spaces.store.QuietFollower.Backlog;

/** The statements with which a store serves the readers of its feed, beyond the pages themselves. */
final class Feed {

    /*
     * A space that is dirty has no number yet, and will get one after all others. The epoch is the time of the last restore in microseconds,
     * at which all spaces entered the feed again. A space that an earlier release has deleted still has the time of its last
     * change, which may be long ago, so that time does not count.
     */
    private static final String BACKLOG = """
            select count(*), {now} - min(case when pos > 0 or (tag >> 40) = 0 then millis end), {now} - (select epoch / 1000 from crdt_store)
            from (
                select space, pos, tag, millis from crdt_space
                where feed <> 0 and feed > ? - (select epoch from crdt_store) and feed <= ? - (select epoch from crdt_store)
                union select space, pos, tag, millis from crdt_space where dirty and ?
            ) waiting where substr(space, 1, length(?)) = ?
            """;

    private static final String IN_BACKLOG = "select count(*) from crdt_space"
            + " where (dirty or (feed <> 0 and feed > ? - (select epoch from crdt_store)))"
            + " and space in (?" + ", ?".repeat(FollowerQueue.PAGE - 1) + ")";

    private static final String REPORTED_AGAIN = """
            select space, feed + (select epoch from crdt_store) from crdt_space
            where feed <> 0 and feed > ? - (select epoch from crdt_store) and feed <= ? - (select epoch from crdt_store)
                and millis < (select epoch / 1000 from crdt_store)
            """;

    private Feed() {}

    /** Returns a tag with 40 random bits. The zeros above them tell {@link #backlog} that the time of the deletion is stored. */
    static long tagOfDeletion() {
        return JdbcLease.RANDOM.nextLong(1, 1L << 40);
    }

    /** Counts among one to {@link FollowerQueue#PAGE} spaces. The last name fills a shorter list, so that there is only one statement. */
    static long countInBacklog(Session session, List<String> spaces, long after) throws SQLException {
        Object[] values = new Object[1 + FollowerQueue.PAGE];
        values[0] = after;
        for (int index = 0; index < FollowerQueue.PAGE; index++) {
            values[1 + index] = spaces.get(Math.min(index, spaces.size() - 1));
        }
        return session.query(IN_BACKLOG, row -> row.getLong(1), values).get(0);
    }

    static Backlog backlog(Session session, String now, String prefix, long after, long upTo) throws SQLException {
        Session.Row<Backlog> backlog = row -> new Backlog(
                row.getLong(1), 0, Duration.ofMillis(Math.max(0, Math.min(row.getLong(2), row.getLong(3)))));
        return session.query(
                        BACKLOG.replace("{now}", now), backlog, after, upTo, upTo == Long.MAX_VALUE, prefix, prefix)
                .get(0);
    }

    static Map<String, Long> reportedAgain(Session session, long after, long upTo) throws SQLException {
        return session.query(REPORTED_AGAIN, row -> Map.entry(row.getString(1), row.getLong(2)), after, upTo).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static int reportAgain(Session session, String now, String space) throws SQLException {
        return session.update(
                "update crdt_space set dirty = true, millis = case when millis > " + now + " then millis else " + now
                        + " end where space = ? and feed <> 0 and not dirty",
                space);
    }
}
