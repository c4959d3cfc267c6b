// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Logger;
import javax.tools.ToolProvider;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checkout has to satisfy the {@link Ledger}, and a copy of its source with a fault must not. */
@Tag("slow")
@Timeout(1_200)
final class LedgerTest {

    private static final String PACKAGE = Checkout.class.getPackageName();
    private static final Logger EVENTS = Logger.getLogger("org.crdt4j.events");
    private static final long FIRST_SEED = Long.getLong("crdt4j.seed", 0);
    private static final int SEEDS_FOR_A_FAULT = 30;

    private final List<Throwable> unexpected = new ArrayList<>();

    @TempDir
    Path directory;

    /** A replacement in a source file, and a part of what the ledger has to say about it. */
    record Fault(String file, String right, String wrong, boolean shipsEarly, String finding) {

        String source() throws IOException {
            String source = Files.readString(Path.of("src/main/java", PACKAGE.replace('.', '/'), file + ".java"));
            assertTrue(source.contains(right), file + " no longer has " + right);
            return source.replace(right, wrong);
        }
    }

    /* The library catches what an action throws. Only failures of the outbox and waits for units are expected there. */
    @BeforeEach
    void watchActions() {
        EVENTS.setFilter(entry -> {
            Throwable thrown = entry.getThrown();
            if (thrown != null
                    && !(thrown instanceof SQLException)
                    && !thrown.toString().contains("lacks units here")) {
                unexpected.add(thrown);
            }
            return false;
        });
    }

    @AfterEach
    void stopWatching() {
        EVENTS.setFilter(null);
    }

    @Test
    void moneyAndBooksAreRight() {
        check(FIRST_SEED, Scale.isFull() ? 3 : 1, false);
    }

    @Tag("long")
    @Test
    void moneyAndBooksAreRight_ifTheShopShipsEarly() {
        check(FIRST_SEED, Scale.isFull() ? 3 : 1, true);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void moneyAndBooksAreRight_forManySeeds(boolean shipsEarly) {
        check(FIRST_SEED + 3, 25, shipsEarly);
    }

    private void check(long first, int seeds, boolean shipsEarly) {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = first; seed < first + seeds; seed++) {
            Ledger ledger = ShopSimulation.run(seed, shipsEarly);
            assertEquals(Map.of(), ledger.faults, "seed " + seed);
            assertEquals(List.of(), unexpected, "seed " + seed);
            ledger.counts.forEach((what, count) -> counts.merge(what, count, Integer::sum));
        }
        System.out.println(counts);
        assertEquals(shipsEarly, counts.containsKey("early parcels"));
    }

    static List<Fault> faults() {
        String noRefund = "neither goods nor one refund";
        String wrongStock = "differs from the shelf";
        return List.of(
                new Fault("Checkout", ".withRefunds(this::refund)", "", false, noRefund),
                new Fault("Checkout", "Set.of(BANK, FRAUD, RECEIPT)", "Set.of(FRAUD)", false, "unpaid"),
                new Fault("Checkout", "needed.add(LINE + article)", "{}", false, "lacks units"),
                new Fault("Checkout", "bookings.cancel(article, id, at)", "{}", false, wrongStock),
                new Fault("Checkout", "freeIfRejected(order);", "", false, "holds units"),
                new Fault("Checkout", " || arrival == Arrival.REPEATED", "", false, "times out"),
                new Fault("Checkout", " && !isReady(order)", "", false, "times out"),
                new Fault("Checkout", "deadline.isBefore(settled) && ", "", true, "times out"),
                new Fault("Checkout", "Stock.Order::time", "line -> order.time()", false, "whole timeout"),
                new Fault("Checkout", "else if (pays)", "else if (false)", false, noRefund),
                new Fault("Checkout", "key, units, task.time()", "key, 0, task.time()", false, wrongStock),
                new Fault("Checkout", "-line.units()", "0", true, wrongStock),
                new Fault("Checkout", "decisions.correct(line);", "", true, "more is missing"),
                new Fault("Checkout", "waited = notAhead(consumed", "waited = notAhead(clock", true, "its wait"),
                new Fault("Checkout", "return notAhead(consumed", "return notAhead(clock", false, "in stock"),
                new Fault("QueueTimes", "Collections.min", "Collections.max", false, "times out"),
                new Fault("Decisions", "if (cancel(order, reason))", "if (true)", false, "both goods and a refund"),
                new Fault("Decisions", "add(orderKey(order),", "add(order,", false, "exactly once"),
                new Fault("Decisions", "if (add(moneyKey(order, charge)", "if (add(order", false, "back twice"),
                new Fault("Decisions", ".charge().equals(charge)", " != null", false, noRefund),
                new Fault("Decisions", "!first.equals(refund)", "true", false, "differ from the returns"));
    }

    @Test
    void allFaultsFitTheSource() throws IOException {
        for (Fault fault : faults()) {
            fault.source();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("faults")
    void plantedFaultIsFound(Fault fault) throws Exception {
        Path file = Files.writeString(directory.resolve(fault.file() + ".java"), fault.source());
        String[] options = {"-proc:none", "-d", directory.toString(), file.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
        try (URLClassLoader loader = loaderOfTheCopy()) {
            Method run = loader.loadClass(ShopSimulation.class.getName())
                    .getDeclaredMethod("faults", long.class, boolean.class);
            run.setAccessible(true);
            long seed = 0;
            while (!run.invoke(null, seed, fault.shipsEarly()).toString().contains(fault.finding())) {
                assertTrue(++seed < SEEDS_FOR_A_FAULT, "the ledger has not found " + fault);
            }
            System.out.println("seed " + seed + " finds " + fault);
        }
    }

    private URLClassLoader loaderOfTheCopy() throws IOException {
        URL[] path = {directory.toUri().toURL(), locationOf(Checkout.class), locationOf(Ledger.class)};
        return new URLClassLoader(path, getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                return name.startsWith(PACKAGE) && findLoadedClass(name) == null
                        ? findClass(name)
                        : super.loadClass(name, resolve);
            }
        };
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
