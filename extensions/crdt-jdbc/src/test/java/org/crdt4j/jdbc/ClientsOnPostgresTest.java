// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Processes;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.spaces.sync.UploadRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of two servers that share only a database. */
@Tag("slow")
final class ClientsOnPostgresTest {

    record Job(String title, String price) {}

    @Test
    void changesPresenceAndRevocationsPassBetweenServers() {
        Fixtures.assumePostgres();
        String url = PostgresCluster.shared().newSchema();
        Fixtures fixtures = new Fixtures();
        try (Devices devices = new Devices()) {
            Devices.Server first = devices.server(fixtures.listening(url), this::polling, limits -> limits);
            Devices.Server second = devices.server(fixtures.listening(url), this::polling, limits -> limits);
            Device ann = devices.device("ann", first);
            Device bob = devices.device("bob", second);
            Presence bobs = bob.synced("list").sync().showPresence(Map.of());
            ann.synced("list").sync().showPresence(Map.of("row", "1")); // logged in before the time of the servers runs
            for (int round = 0; round < 50; round++) {
                ann.space("list").counter("n").increment();
                bob.space("list").counter("n").increment();
            }
            until(() -> {
                first.endpoint().tick();
                second.endpoint().tick();
                return bobs.others().size() == 1
                        && ann.space("list").counter("n").value() == 100
                        && bob.space("list").counter("n").value() == 100;
            });

            devices.access.put("bob list", Access.NONE);
            first.endpoint().accessChanged("list");
            bob.await("list", SyncStatus.State.DENIED);
            assertEquals(0, bob.space("list").counter("n").value());
        } finally {
            fixtures.close();
        }
    }

    @Test
    @Tag("long")
    void whatARuleRefusesReachesNeitherTheDatabaseNorAnotherServer() {
        Fixtures.assumePostgres();
        String url = PostgresCluster.shared().newSchema();
        Fixtures fixtures = new Fixtures();
        try (Devices devices = new Devices()) {
            UnaryOperator<SpaceEndpoint.Builder<String>> rule =
                    endpoint -> endpoint.rule(UploadRule.readOnly("job", Job.class, "price"));
            Store database = fixtures.listening(url);
            Devices.Server first = devices.server(database, this::polling, rule);
            Devices.Server second = devices.server(fixtures.listening(url), this::polling, rule);
            Space office = second.space("s");
            Processes.done(office.confirm(() -> office.document("job").write(new Job("roof", "100"))));
            Device ann = devices.device("ann", first);
            var job = ann.synced("s").document("job");
            ann.goOffline("s");
            job.write(new Job("roof", "a bargain"));
            job.write(new Job("gutter", "a bargain"));
            Processes.done(office.confirm(() -> office.document("job").write(new Job("roof", "300"))));
            ann.goOnline();

            Job wanted = new Job("gutter", "300");
            assertEquals(wanted, ann.synced("s").document("job").read(Job.class));
            assertEquals(
                    wanted,
                    devices.device("bob", second).synced("s").document("job").read(Job.class));
            assertEquals(
                    List.of(SyncReason.Kind.RULE),
                    ann.space("s").sync().setAside().stream()
                            .map(work -> work.reason().kind())
                            .toList());
            for (Store.Entry entry : database.read("s", 0).entries()) {
                assertFalse(new String(entry.data(), StandardCharsets.ISO_8859_1).contains("bargain"));
            }
        } finally {
            fixtures.close();
        }
    }

    @Test
    void anImageThatIsRestoredWithItsIdentitiesIsNoticedFromTheDevices() {
        Fixtures.assumePostgres();
        PostgresCluster cluster = Fixtures.clusterToCopy();
        String url = cluster.newSchema();
        Fixtures fixtures = new Fixtures();
        try (Devices devices = new Devices()) {
            Devices.Server before = devices.server(fixtures.pooled(url));
            List.of("written", "idle").forEach(space -> addDay(before, space, "monday"));
            PostgresCluster image = fixtures.closing(cluster.copy());
            List.of("written", "idle").forEach(space -> addDay(before, space, "tuesday"));
            Device ann = devices.device("ann", before);
            Device bob = devices.device("bob", before);
            ann.synced("written");
            bob.synced("idle");
            String restoredUrl = url.replace(cluster.address(), image.address());
            Store restored = fixtures.pooled(restoredUrl);
            Set<Long> pool = restored.identities();
            Fixtures.value(
                    restoredUrl, "update crdt_identity set life = 0 returning id"); // as if the lease had run out
            Devices.Server after = devices.server(restored);
            addDay(after, "written", "wednesday");
            assertEquals(pool, restored.identities());

            assertEquals(
                    Set.of("monday", "wednesday"),
                    ann.syncedAt(after, "written").set("days").snapshot());
            until(() -> !ann.losses().isEmpty());
            assertTrue(ann.losses().get(0).copy().set("days").contains("tuesday"));
            bob.syncedAt(after, "idle");
            assertEquals(
                    Set.of("monday", "tuesday"), after.space("idle").set("days").snapshot());
            assertTrue(Collections.disjoint(pool, restored.identities()));
        } finally {
            fixtures.close();
        }
    }

    private static void addDay(Devices.Server server, String space, String day) {
        Processes.stored(
                server.space(space), () -> server.space(space).set("days").add(day));
    }

    private SpacesBuilder polling(SpacesBuilder builder) {
        return builder.pollEvery(Duration.ofSeconds(1));
    }
}
