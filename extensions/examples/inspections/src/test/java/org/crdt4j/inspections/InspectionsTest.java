// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeById;
import org.crdt4j.inspections.Model.Check;
import org.crdt4j.inspections.Model.Inspection;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.sync.SyncReason;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.core.simple.JdbcClient;

/** One inspection, on which Ann works with the first version of the app and Bob with the second. */
final class InspectionsTest {
    private static final String MILL = "inspection/1";

    record FirstVersion(
            String site, int price, @MergeById("id") List<Check> checks) {}

    @TempDir
    Path folder;

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void twoVersionsOfTheApp_completeOneInspection() {
        Assumptions.assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String database = "--spring.datasource.url=" + PostgresCluster.shared().newSchema();
        try (var office = SpringApplication.run(
                Office.class, database, "--server.address=127.0.0.1", "--server.port=0", "--logging.level.root=warn")) {
            URI server = URI.create(
                    "ws://127.0.0.1:" + office.getEnvironment().getProperty("local.server.port") + "/spaces");
            Dispatcher dispatcher = office.getBean(Dispatcher.class);
            dispatcher.create(MILL, new Inspection("Mill", 90, checks("Roof", false, false)));
            dispatcher.assign(MILL, "ann");
            dispatcher.assign(MILL, "bob");
            Codec.Builder second = Codec.builder();
            Model.register(second);
            try (Spaces ann = device("ann", server).open();
                    Spaces bob = device("bob", server).codec(second.build()).open()) {
                work(ann, bob);
            }

            office.getBean(SpaceFollower.class).catchUp();
            JdbcClient sql = office.getBean(JdbcClient.class);
            String overview = "select concat_ws(', ', location, price, open_checks) from overview";
            assertEquals(
                    "Old mill, 90, 0", sql.sql(overview).query(String.class).single());
            assertEquals(
                    MILL,
                    sql.sql("select space from outbox").query(String.class).single());
        }
    }

    private static void work(Spaces ann, Spaces bob) {
        assertEquals(Set.of(MILL), ann.mySpaces().refresh().join());
        var anns = ann.space(MILL).document(Model.DOCUMENT);
        var bobs = bob.space(MILL).document(Model.DOCUMENT);
        synchronise(ann, bob);

        // Both change what they have read. Ann ticks the check whose title Bob changes, and Bob corrects the renamed
        // field.
        var annRead = anns.read(FirstVersion.class);
        var bobRead = bobs.read(Inspection.class);
        anns.write(annRead, new FirstVersion("Mill", 90, checks("Roof", true, false)));
        bobs.write(bobRead, new Inspection("Old mill", 90, checks("Roof and gutters", false, true)));
        synchronise(ann, bob, ann);
        assertEquals(
                new FirstVersion("Old mill", 90, checks("Roof and gutters", true, true)),
                anns.read(FirstVersion.class));

        // The office refuses a new price. The device returns to the old one, and keeps the refused change aside.
        Runnable raise = () -> anns.write(
                new FirstVersion("Old mill", 900, anns.read(FirstVersion.class).checks()));
        assertThrows(CompletionException.class, ann.space(MILL).sync().confirm(raise)::join);
        synchronise(ann);
        assertEquals(90, anns.read(FirstVersion.class).price());
        assertEquals(
                SyncReason.Kind.RULE,
                ann.space(MILL).sync().setAside().get(0).reason().kind());
    }

    private SpacesBuilder device(String user, URI server) {
        return Spaces.builder(user)
                .store(JdbcStore.file(folder.resolve(user + ".db")))
                .server(server, () -> user);
    }

    private static List<Check> checks(String roof, boolean isRoofDone, boolean isCellarDone) {
        return List.of(new Check("roof", roof, isRoofDone), new Check("cellar", "Cellar", isCellarDone));
    }

    private static void synchronise(Spaces... devices) {
        List.of(devices).forEach(device -> device.space(MILL).sync().synced().join());
    }
}
