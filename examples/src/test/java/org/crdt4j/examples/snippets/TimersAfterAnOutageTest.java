// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.examples.snippets.WarehouseService.Event;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the consumers and timers of docs/guide/stock.md and payments.md on two nodes. Whatever happens to the consumers, the actions have to be
 * those of a ledger that knows all events.
 */
@Tag("slow")
final class TimersAfterAnOutageTest {

    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");
    private static final Duration WAIT = Duration.ofMinutes(2);
    private static final int STEP_MINUTES = 20;
    private static final int ORDERS = 40;
    private static final int UNITS = 15;

    /* These are minutes after the start. The orders come before, during and after the incident. */
    private static final int INCIDENT_BEGINS = 120;
    private static final int INCIDENT_ENDS = 420;
    private static final int LAST_ORDER = 480;
    private static final int END = 800;

    enum Incident {
        OUTAGE_OF_ONE_CONSUMER,
        OUTAGE_OF_ALL_CONSUMERS,

        /** All nodes lose their data at the end of the incident, and get a backup from its beginning. */
        RESTORE
    }

    /** An event in a queue, which enters it at its own time. */
    private record Queued(Instant time, Consumer<Site> consume) {}

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Incident.class)
    void incident_onlyDelaysTheActions(Incident incident) throws InterruptedException {
        for (long seed : Scale.seeds(1, 5)) {
            Story story = new Story(seed);
            story.tell(incident, folder.resolve("backup-" + seed));
            assertEquals(story.ledger, story.actions, "seed " + seed);
        }
    }

    private static Instant minute(long minute) {
        return START.plus(Duration.ofMinutes(minute));
    }

    private static final class Story {
        private final Random random;
        private final List<List<Queued>> queues = List.of(new ArrayList<>(), new ArrayList<>());
        private final Set<String> ledger = new TreeSet<>();
        private final Set<String> actions = new TreeSet<>();
        private volatile Instant now = START;
        private List<Site> sites = List.of();

        Story(long seed) {
            random = new Random(seed);
            enqueue(START, site -> site.warehouse.consume(new Event("delivery", "tea", "d", UNITS, START)));
            for (int index = 0; index < ORDERS; index++) {
                Instant time = minute(1 + index * LAST_ORDER / ORDERS);
                order(index, time);
                payment("p-" + index, time);
            }
            queues.forEach(queue -> queue.sort(Comparator.comparing(Queued::time)));
        }

        private void enqueue(Instant time, Consumer<Site> consume) {
            queues.get(random.nextInt(2)).add(new Queued(time, consume));
        }

        /* Tea runs out. There is always enough coffee, but its orders may be cancelled just before they would be shipped. */
        private void order(int index, Instant time) {
            String id = "o-" + index;
            enqueue(time, site -> site.warehouse.consume(new Event("order", "tea", id, 1, time)));
            ledger.add("stock/tea/" + id + (index < UNITS ? "/served" : "/oversold"));
            enqueue(time, site -> site.warehouse.consume(new Event("delivery", "coffee", id, 1, time)));
            enqueue(time, site -> site.warehouse.consume(new Event("order", "coffee", id, 1, time)));
            if (random.nextInt(3) == 0) {
                ledger.add("stock/coffee/" + id + "/served");
            } else {
                Instant later = time.plus(Duration.ofMinutes(random.nextInt(30, 60)));
                enqueue(later, site -> site.warehouse.consume(new Event("cancellation", "coffee", id, 0, later)));
            }
        }

        private void payment(String id, Instant time) {
            enqueue(time, site -> assertTrue(site.payments.open(id, time) != Arrival.TOO_LATE, id));
            boolean isPaid = random.nextInt(3) > 0;
            if (isPaid) {
                Instant later = time.plus(Duration.ofMinutes(random.nextInt(120)));
                enqueue(later, site -> site.payments.forNextEvent().confirm(id, "bank", later));
            }
            ledger.add("payments/" + id + (isPaid ? "/confirmed" : "/rejected"));
        }

        void tell(Incident incident, Path backup) throws InterruptedException {
            try {
                start(_ -> {});
                for (int minute = 0; minute <= END; minute += STEP_MINUTES) {
                    now = minute(minute);
                    if (incident == Incident.RESTORE && minute == INCIDENT_BEGINS) {
                        sites.getFirst().node.catchUp(1, WAIT).join();
                        sites.getFirst().node.replica().exportTo(backup);
                    } else if (incident == Incident.RESTORE && minute == INCIDENT_ENDS) {
                        stop();
                        start(replica ->
                                replica.importFrom(backup)); // the new consumers read their queues from the beginning
                    }
                    boolean isDuring = minute >= INCIDENT_BEGINS && minute < INCIDENT_ENDS;
                    runTimers();
                    if (!isDuring || incident != Incident.OUTAGE_OF_ALL_CONSUMERS) {
                        consume(0);
                    }
                    if (!isDuring || incident == Incident.RESTORE) {
                        consume(1);
                    }
                }
            } finally {
                stop();
            }
        }

        /* The timers also run in the middle of a backlog. */
        private void consume(int index) {
            Site site = sites.get(index);
            List<Queued> queue = queues.get(index);
            while (site.offset < queue.size() && !queue.get(site.offset).time().isAfter(now)) {
                queue.get(site.offset++).consume().accept(site);
                if (site.offset % 25 == 0) {
                    runTimers();
                }
            }
            site.warehouse.foundQueueEmpty(now);
            site.payments.foundQueueEmpty(now);
        }

        private void runTimers() {
            for (Site site : sites) {
                site.warehouse.settle();
                site.payments.decide();
            }
        }

        private void start(Consumer<Replica> restore) throws InterruptedException {
            InMemoryNetwork network = new InMemoryNetwork(new Random(1));
            Replica eu = Replica.builder("eu").time(() -> now).open();
            restore.accept(eu);
            GossipNode first =
                    GossipNode.builder(eu).transport(network.transport()).start();
            GossipNode second = GossipNode.builder(
                            Replica.builder("us").time(() -> now).open())
                    .transport(network.transport())
                    .seeds(first.address().toString())
                    .start();
            Action<Object> outbox = (key, _) -> actions.add(key);
            Consumer<Event> deadLetters = event -> actions.add("dead letter " + event);
            sites = List.of(new Site(first, outbox, deadLetters), new Site(second, outbox, deadLetters));
            assertTrue(second.awaitData(WAIT));
        }

        private void stop() {
            sites.forEach(site -> site.node.replica().close());
        }
    }

    private static final class Site {
        final GossipNode node;
        final WarehouseService warehouse;
        final PaymentService payments;
        int offset;

        Site(GossipNode node, Action<Object> outbox, Consumer<Event> deadLetters) {
            this.node = node;
            warehouse = new WarehouseService(node, WAIT, outbox, deadLetters);
            payments = new PaymentService(node, WAIT, outbox);
        }
    }
}
