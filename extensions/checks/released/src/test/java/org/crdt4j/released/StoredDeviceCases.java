// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.crdt4j.released.JobsApp.Job;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The base of the tests that open the files of devices of each release since 0.4.0, and the database of their server. {@link DevicesProgram} wrote them with
 * the released jars; never change them. If such a test fails, users lose work or send it twice.
 */
@ParameterizedClass
@MethodSource("recordings")
abstract class StoredDeviceCases {
    /** The objects that the server had written to a space before a device got it. */
    record Content(long visits, Set<Object> tags, Map<Object, Object> phones, String notes, Job job) {
        static final Content SHARED =
                new Content(10, Set.of("new", "roof"), Map.of("office", "111"), "The roof leaks", JobsApp.ROOF);

        static Content of(Space space) {
            return new Content(
                    space.counter("visits").value(),
                    space.set("tags").snapshot(),
                    space.map("phones").snapshot(),
                    space.text("notes").toString(),
                    space.document("job/1").read(Job.class));
        }

        Content withVisits(long count) {
            return new Content(count, tags, phones, notes, job);
        }
    }

    @Parameter(0)
    ReleasedVersion release;

    @Parameter(1)
    SqliteOrigin origin;

    @TempDir
    Path directory;

    JobsApp app;

    static Stream<Arguments> recordings() {
        return ReleasedVersion.since(ReleasedVersion.V0_4_0).stream()
                .flatMap(release -> origins(release).map(origin -> Arguments.of(release, origin)));
    }

    /** The gate opens the files of each release, but only those of the last one as copies too. */
    private static Stream<SqliteOrigin> origins(ReleasedVersion release) {
        return Scale.isFull() || release == ReleasedVersion.last()
                ? Stream.of(SqliteOrigin.values())
                : Stream.of(SqliteOrigin.UPGRADED_IN_PLACE);
    }

    /** Opens {@link #app} on the recorded files of the server and of one user. */
    void unpack(String user) throws IOException, SQLException {
        app = new JobsApp(directory);
        Recordings.unzip(release + "-devices.zip", directory);
        origin.applyTo(directory.resolve("server.db"));
        origin.applyTo(directory.resolve(user + ".db"));
    }

    @AfterEach
    void close() {
        app.close();
    }

    /** Starts a device twice, since the second start must not send anything again. Each time it checks after the synchronisation. */
    void afterEachOfTwoStarts(String user, List<String> spaces, Consumer<Spaces> check) {
        for (int start = 1; start <= 2; start++) {
            try (Spaces device = app.online(user)) {
                Waiting.forResult(device.sync().sendAll(Duration.ofMinutes(2)));
                spaces.forEach(
                        name -> Waiting.forResult(device.space(name).sync().synced()));
                check.accept(device);
            }
        }
    }

    /** Returns the only work of a space that is set aside, and checks its reason and the names of its objects. */
    static SetAsideWork onlyWork(Space space, SyncReason.Kind reason, String... objects) {
        List<SetAsideWork> all = space.sync().setAside();
        assertEquals(1, all.size(), "pieces of work that are set aside in " + space.name());
        SetAsideWork work = all.get(0);
        assertEquals(space.name(), work.space());
        assertEquals(reason, work.reason().kind());
        assertEquals(Set.of(objects), work.objects());
        return work;
    }
}
