// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static java.time.Duration.ofMinutes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.Service;
import org.crdt4j.examples.service.Settings;
import org.crdt4j.examples.service.SqlInbox;
import org.crdt4j.examples.service.SqlOutbox;

/** A node of the service, or an instance for many shops. It answers each name of a shop with its state, and ends with its input. */
final class CheckoutProcess {

    static final List<String> NODES = List.of("a", "b", "c");

    private static final Duration PAUSE = Duration.ofMillis(200);

    private CheckoutProcess() {}

    /** The arguments are a name, the folder of the test, the URL of PostgreSQL, and the addresses of the running nodes. */
    public static void main(String[] arguments) throws Exception {
        String name = arguments[0];
        Path folder = Path.of(arguments[1]);
        List<String> seeds = List.of(arguments).subList(3, arguments.length);
        Function<String, Checkout> checkouts = NODES.contains(name)
                ? startNode(name, folder, arguments[2], seeds)
                : startInstance(folder, arguments[2]);
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            input.lines().forEach(shop -> System.out.println(CentralBooks.stateOf(checkouts.apply(shop))));
        } catch (RuntimeException failure) {
            System.out.println(failure);
        } finally {
            System.exit(0);
        }
    }

    /** The queues of the nodes are in SQLite, so that they take orders while PostgreSQL is down. */
    static Database queues(Path folder) {
        return new Database("jdbc:sqlite:" + folder.resolve("inbox.db"));
    }

    private static Function<String, Checkout> startNode(String name, Path folder, String url, List<String> seeds)
            throws IOException {
        SharedClock clock = new SharedClock(folder);
        var network = new Settings.Network(folder.getFileName().toString(), "127.0.0.1", 0, seeds, "");
        var times = new Settings.Times(Instance.TIMES, ofMinutes(5), PAUSE);
        Settings settings = new Settings(name, NODES, folder.resolve(name), network, 0, times);
        Service service = new Service(
                settings, new SqlInbox(queues(folder), name), new SqlOutbox(new Database(url), clock), clock);
        System.out.println(service.node().address());
        return shop -> service.shop().checkout();
    }

    private static Function<String, Checkout> startInstance(Path folder, String url) throws IOException, SQLException {
        Shops shops = Instance.open(url, new SharedClock(folder)).shops();
        Runnable round = () -> {
            try {
                shops.round();
            } catch (SQLException | InterruptedException failure) {
                System.err.println("the round has failed: " + failure);
            }
        };
        var _ = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(round, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        System.out.println("ready");
        return shops::checkout;
    }
}
