// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import com.google.gson.JsonArray;
import com.zaxxer.hikari.HikariDataSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/**
 * Eight processes write to eight spaces, while each commit waits 200 ms for a synchronous standby. Plain inserts wait for it together, and so
 * must the commits of spaces. This always uses a private cluster, because it changes the settings of the server.
 */
final class DistantStandby {

    private static final int WRITERS = 8;

    private interface Commit {
        void run() throws Exception;
    }

    private DistantStandby() {}

    static JsonArray measure(Turns usual) throws Exception {
        Turns turns = new Turns(
                Math.min(1, usual.warmups()),
                Math.min(5, usual.rounds()),
                usual.length().multipliedBy(5));
        try (PostgresCluster primary = PostgresCluster.start();
                PostgresCluster standby = primary.standby();
                HikariDataSource pool = new HikariDataSource()) {
            String url = primary.newSchema();
            PostgresCluster.execute(url, PlainJdbc.table(url.substring(url.lastIndexOf('=') + 1)));
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(3 * WRITERS);
            PlainJdbc plain = new PlainJdbc(pool);
            List<Spaces> processes = new ArrayList<>();
            List<Commit> ours = new ArrayList<>();
            List<Commit> floor = new ArrayList<>();
            try {
                for (int writer = 0; writer < WRITERS; writer++) {
                    processes.add(Postgres.spaces(pool).open());
                    Space space = processes.get(writer).space("writer/" + writer);
                    ours.add(() -> space.confirm(() -> space.counter("visits").increment())
                            .join());
                    floor.add(() -> plain.insert(List.of(space.name())));
                }
                standby.configure("recovery_min_apply_delay", "200ms");
                primary.configure("synchronous_commit", "remote_apply");
                primary.configure("synchronous_standby_names", "*");
                return turns.compare(Measure.SPACES_STANDBY, 0, together(ours), together(floor));
            } finally {
                primary.configure("synchronous_standby_names", "");
                processes.forEach(Spaces::close);
            }
        }
    }

    /** Returns a turn that gives the time of one commit while all writers commit. */
    private static Turns.Turn together(List<Commit> writers) {
        return end -> WRITERS
                * Turns.together(
                        writers.stream().map(writer -> repeated(writer, end)).toList());
    }

    private static Callable<Integer> repeated(Commit commit, long end) {
        return () -> {
            int count = 0;
            do {
                commit.run();
                count++;
            } while (System.nanoTime() - end < 0);
            return count;
        };
    }
}
