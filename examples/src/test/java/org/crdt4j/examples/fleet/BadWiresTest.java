// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.testkit.proxy.FaultProxy;
import org.crdt4j.testkit.proxy.FaultProxy.Direction;
import org.crdt4j.testkit.proxy.FrameFaults;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes that communicate over real sockets, through proxies that lose, repeat, reorder, delay, throttle and discard data. {@code
 * -Dcrdt4j.processes=7} starts more than three.
 */
@Timeout(600)
@Tag("long")
class BadWiresTest {

    private static final int PROCESSES = Integer.getInteger("crdt4j.processes", 3);
    private static final FrameFaults FAULTS = new FrameFaults(17, 0.1, 0.1, 0.1);
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final int WRITES = 20;

    /** Counts, and keeps what it counted, so that nothing can be counted twice in silence. */
    static final class Tally implements ReplicaSite {
        private final Replica replica;

        Tally(String name) {
            replica = Replica.builder(name).open();
        }

        public static void main(String[] arguments) throws IOException {
            SiteServer.main(arguments, Tally::new);
        }

        @Override
        public Replica replica() {
            return replica;
        }

        @Override
        public void accept(List<String> fields) {
            replica.update(tx -> {
                tx.counter("written").increment();
                tx.<String>set("all").add(fields.get(0));
            });
        }

        @Override
        public List<String> answer(String question, List<String> fields) {
            return switch (question) {
                case "version" -> List.of(replica.version().toText());
                case "await" -> List.of(String.valueOf(hasSeen(VersionVector.parse(fields.get(0)))));
                case "values" ->
                    List.of(
                            String.valueOf(replica.counter("written").value()),
                            String.valueOf(replica.set("all").size()));
                default -> throw new IllegalArgumentException(question);
            };
        }

        private boolean hasSeen(VersionVector version) {
            try {
                return replica.await(version, TIMEOUT);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void write(Path directory) {
            throw new UnsupportedOperationException("there are no results");
        }
    }

    @TempDir
    private Path directory;

    private final List<SiteClient> sites = new ArrayList<>();
    private final List<FaultProxy> proxies = new ArrayList<>();
    private int written;

    @BeforeEach
    void start() throws IOException {
        SiteStarter starter = SiteStarter.processes(Tally.class, 0);
        for (int i = 0; i < PROCESSES; i++) {
            Path files = Files.createDirectory(directory.resolve("site-" + i));
            sites.add(new SiteClient("site-" + i, starter.start("site-" + i, files)));
        }
        // Each site connects to the previous ones, so all links of the first one go through its own proxy.
        for (int i = 0; i < PROCESSES; i++) {
            FaultProxy proxy = FaultProxy.listen(FAULTS.withSeed(FAULTS.seed() + i));
            List<String> addresses = new ArrayList<>(List.of(proxy.address()));
            proxies.forEach(before -> addresses.add(before.address()));
            proxies.add(proxy);
            proxy.forwardTo(sites.get(i).call("start", addresses).get(0));
        }
    }

    @AfterEach
    void stop() {
        sites.parallelStream().forEach(SiteClient::close);
        proxies.forEach(FaultProxy::close);
    }

    private void writeAtAll() throws IOException {
        for (SiteClient site : sites) {
            List<String> events = new ArrayList<>();
            for (int i = 0; i < WRITES; i++) {
                events.add("e" + written++);
            }
            site.ask("events", events);
        }
        for (SiteClient site : sites) {
            site.answer();
        }
    }

    /** Waits until each site has everything that any of them has seen. */
    private void converge(List<SiteClient> some) throws IOException {
        VersionVector all = VersionVector.empty();
        for (SiteClient site : some) {
            all = all.join(VersionVector.parse(site.call("version", List.of()).get(0)));
        }
        for (SiteClient site : some) {
            site.ask("await", List.of(all.toText()));
        }
        for (SiteClient site : some) {
            assertEquals(List.of("true"), site.answer(), () -> site.label() + " has not got everything");
        }
    }

    private void assertNothingIsLostOrCountedTwice() throws IOException {
        converge(sites);
        String all = String.valueOf(written);
        for (SiteClient site : sites) {
            assertEquals(List.of(all, all), site.call("values", List.of()), site::label);
        }
    }

    @Test
    void whateverTheWiresDo_allIsEverywhereOnceInTheEnd() throws IOException {
        writeAtAll();
        assertNothingIsLostOrCountedTwice();

        // One byte per second: the other sites do not wait for the one behind this proxy.
        FaultProxy first = proxies.get(0);
        List<SiteClient> others = sites.subList(1, PROCESSES);
        first.limit(1);
        writeAtAll();
        converge(others);
        first.limit(Long.MAX_VALUE);
        first.reset();
        assertNothingIsLostOrCountedTwice();

        // The site can send but not receive, and the connections stay open.
        proxies.get(1).delay(Duration.ofMillis(20));
        first.cut(Direction.TO_NODE);
        writeAtAll();
        converge(others);
        first.heal();
        assertNothingIsLostOrCountedTwice();

        FrameFaults.Counts counts =
                proxies.stream().map(FaultProxy::counts).reduce(FrameFaults.Counts.NONE, FrameFaults.Counts::plus);
        assertTrue(counts.lost() > 0 && counts.twice() > 0 && counts.overtaken() > 0, counts::toString);
    }
}
