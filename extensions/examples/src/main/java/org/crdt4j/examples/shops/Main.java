// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Letter;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.StoreException;

/** Runs one instance of the service for many shops, or creates or deletes a shop. */
public final class Main {

    private static final Logger LOGGER = System.getLogger(Main.class.getName());
    private static final Duration MARGIN = Duration.ofMinutes(10);
    private static final String USAGE = """
            usage: Main run URL           runs an instance, and prints the letters
                   Main create URL SHOP   creates a shop
                   Main delete URL SHOP   deletes a shop with its stock, and prints the open orders that it drops
            The URL is like jdbc:postgresql://localhost/shops?user=shop.""";

    private interface Step {
        void run() throws SQLException, InterruptedException;
    }

    private Main() {}

    /** Runs a command. The exit code is 1 after a failure, and 2 after a wrong command. */
    public static void main(String[] arguments) throws InterruptedException {
        if (!isCommand(arguments)) {
            System.err.println(USAGE);
            System.exit(2);
        }
        try {
            execute(arguments);
        } catch (SQLException | StoreException | IllegalArgumentException failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    private static boolean isCommand(String[] arguments) {
        boolean isRun = arguments.length == 2 && arguments[0].equals("run");
        boolean isChange = arguments.length == 3 && List.of("create", "delete").contains(arguments[0]);
        return (isRun || isChange) && arguments[1].startsWith("jdbc:postgresql:");
    }

    private static void execute(String[] arguments) throws SQLException, InterruptedException {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[1]);
            pool.addDataSourceProperty("socketTimeout", "60");
            try (Spaces spaces = Spaces.builder("shops")
                            .store(JdbcStore.of(pool).createSchema())
                            .open();
                    Shops shops = new Shops(spaces, pool, Checkout.Times.USUAL, MARGIN, InstantSource.system())) {
                switch (arguments[0]) {
                    case "create" -> shops.create(arguments[2]);
                    case "delete" -> shops.delete(arguments[2], System.out::println);
                    default -> run(shops, closed);
                }
            }
        } finally {
            closed.complete(null);
        }
    }

    private static void run(Shops shops, CompletableFuture<Void> closed) throws InterruptedException {
        ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
        repeat(timer, "round", shops::round);
        repeat(timer, "mailer", () -> shops.send(Main::send));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            timer.shutdownNow();
            closed.join();
        }));
        timer.awaitTermination(Long.MAX_VALUE, TimeUnit.DAYS);
    }

    /* Call your warehouses, your bank and your mail server here. */
    private static void send(String shop, Letter letter) throws IOException {
        System.out.println(shop + ": " + letter);
        if (System.out.checkError()) {
            throw new IOException("the output is closed");
        }
    }

    private static void repeat(ScheduledExecutorService timer, String name, Step step) {
        Runnable guarded = () -> {
            try {
                step.run();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (Throwable failure) { // the timer would end without a message
                LOGGER.log(Level.WARNING, "the " + name + " has failed, and will try again", failure);
            }
        };
        var _ = timer.scheduleWithFixedDelay(guarded, 0, 1, TimeUnit.SECONDS);
    }
}
