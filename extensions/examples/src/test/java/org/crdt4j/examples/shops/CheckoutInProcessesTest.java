// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Letter.Kind;
import org.crdt4j.examples.service.SqlInbox;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Real processes agree with a central computation after kills, an absence and an outage of PostgreSQL. */
@Tag("long")
@Timeout(1200)
final class CheckoutInProcessesTest {

    private static final long SEED = Long.getLong("crdt4j.seed", 1);

    private final Random random = new Random(SEED);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private Deployment deployment;

    @BeforeAll
    static void needsPostgres() {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        System.out.println("seed " + SEED);
    }

    @BeforeEach
    void open() throws IOException {
        deployment = new Deployment(folder);
    }

    @AfterEach
    void close() {
        deployment.close();
    }

    private Instant now() {
        return deployment.clock.instant();
    }

    private void send(Database queues, CentralBooks books, String... names) throws SQLException {
        for (Event event : books.takeEvents()) {
            new SqlInbox(queues, names[random.nextInt(names.length)]).add(event);
        }
    }

    private void awaitConsumed(Database queues, String... names) throws Exception {
        for (String name : names) {
            deployment.await(Optional.empty(), () -> new SqlInbox(queues, name).poll(Duration.ZERO));
        }
    }

    @Test
    void threeNodes() throws Exception {
        CentralBooks books = new CentralBooks(random);
        try (Database queues = CheckoutProcess.queues(folder)) {
            assertEquals(List.of(), deployment.mailbox.of(""));
            deployment.start("a", "b", "c");
            books.deliver("pump", 1, now());
            for (String victim : CheckoutProcess.NODES) {
                books.wave(30, now());
                send(queues, books, "a", "b", "c");
                deployment.kill(victim);
                deployment.start(victim);
                deployment.beginShipping();
                deployment.kill(victim);
                deployment.start(victim);
                deployment.awaitAgreement("", books);
            }
            takeOrdersWithoutPostgres(queues, books);
            shipWithoutANode(queues, books);
        }
    }

    private static List<String> only(String kind, List<String> letters) {
        return letters.stream().filter(letter -> letter.contains(kind)).toList();
    }

    private void takeOrdersWithoutPostgres(Database queues, CentralBooks books) throws Exception {
        deployment.postgres.crash();
        books.wave(30, now());
        send(queues, books, "a", "b", "c");
        deployment.kill("b");
        deployment.start("b");
        awaitConsumed(queues, "a", "b", "c");
        deployment.clock.pass(ofHours(5));
        deployment.awaitFailure("a");
        deployment.postgres.restart();
        deployment.awaitAgreement("", books);
    }

    /* Only the absent node knows the first order for the last pump, and its queue has the charge of another order. */
    private void shipWithoutANode(Database queues, CentralBooks books) throws Exception {
        deployment.kill("a", "b");
        String first = books.sell(Map.of("pump", 1), now());
        send(queues, books, "c");
        awaitConsumed(queues, "c");
        deployment.kill("c");
        deployment.start("a", "b");
        String waiting = books.sell(Map.of("tea", 1), now());
        for (Event event : books.takeEvents()) {
            new SqlInbox(queues, event instanceof Event.Charge ? "c" : "a").add(event);
        }
        String second = books.sell(Map.of("pump", 1), now());
        books.sell(Map.of("tea", 2, "cup", 2), now());
        send(queues, books, "a", "b");
        awaitConsumed(queues, "a", "b");
        deployment.clock.pass(Instance.TIMES.absence().plusHours(2));
        List<String> parcels = new ArrayList<>(only("PARCEL", books.letters()));
        parcels.removeIf(letter -> letter.startsWith(first + " ") || letter.startsWith(waiting + " "));
        deployment.await(parcels, () -> only("PARCEL", deployment.mailbox.of("")));

        deployment.start("c");
        books.expect(second, Kind.CORRECTION, Map.of("pump", 1));
        deployment.awaitAgreement("", books);
    }

    @Test
    void twoInstancesOnSpaces() throws Exception {
        Map<String, CentralBooks> shops = new TreeMap<>();
        try (Instance office = Instance.open(deployment.url, deployment.clock)) {
            for (int number = 0; number < 5; number++) {
                shops.put("s" + number, new CentralBooks(random));
                office.shops().create("s" + number);
            }
        }
        deployment.start("one", "two");
        sendWave(shops);
        deployment.kill("one");
        deployment.start("one");
        deployment.beginShipping();
        deployment.kill("two"); // it stays away for this wave and the next
        awaitAgreement(shops);
        sendWave(shops);
        deployment.beginShipping();
        awaitAgreement(shops);

        deployment.start("two");
        sendWave(shops);
        deployment.postgres.crash();
        deployment.clock.pass(ofHours(5));
        deployment.awaitFailure("two");
        deployment.kill("one");
        deployment.postgres.restart();
        deployment.start("one");
        awaitAgreement(shops);

        sendWave(shops);
        deployment.beginShipping();
        deployment.postgres.crash();
        deployment.postgres.restart();
        awaitAgreement(shops);
    }

    private void sendWave(Map<String, CentralBooks> shops) throws SQLException {
        try (Database queues = new Database(deployment.url)) {
            for (Map.Entry<String, CentralBooks> shop : shops.entrySet()) {
                shop.getValue().wave(12, now());
                send(queues, shop.getValue(), shop.getKey());
            }
        }
    }

    private void awaitAgreement(Map<String, CentralBooks> shops) throws Exception {
        for (Map.Entry<String, CentralBooks> shop : shops.entrySet()) {
            deployment.awaitAgreement(shop.getKey(), shop.getValue());
        }
    }
}
