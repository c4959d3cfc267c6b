// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.BrokenRules;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedMapOf;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.testing.WrongClocks;
import org.jspecify.annotations.Nullable;

/** A site where a node runs, with a disk, a clock and a user. */
final class SimulatedSite {
    private static final long EPOCH_MILLIS = WrongClocks.PRESENT_MILLIS;
    private static final int SHORT_LIVED = 3;
    private static final String TIMED = "timed ";

    final int port;
    private final SimulatedCluster<Participant.Real> cluster;
    private final Ledger ledger;
    private final @Nullable BrokenRules broken;
    private final Duration retention;
    private SimulatedDisk disk;
    private SimulatedDisk backup;
    private ReplicaId firstId;
    private @Nullable SimulatedNode<Participant.Real> node;
    private VersionVector durable = VersionVector.empty();
    private VersionVector inBackup = VersionVector.empty();
    private int lives = 1;
    private int elements;
    private int timedElements;
    private long skewMillis;
    private final RandomGenerator identities;

    SimulatedSite(
            int port,
            SimulatedCluster<Participant.Real> cluster,
            Ledger ledger,
            @Nullable BrokenRules broken,
            Duration retention) {
        this.port = port;
        this.cluster = cluster;
        this.ledger = ledger;
        this.broken = broken;
        this.retention = retention;
        firstId = ReplicaId.of(port);
        disk = new SimulatedDisk(cluster.random.split());
        backup = disk;
        identities = cluster.random.split();
    }

    @Override
    public String toString() {
        return "site " + port;
    }

    // --- the machine

    /** Opens the replica that is on the disk, or a new one if the disk is empty. */
    Replica open() {
        ReplicaBuilder builder = Replica.builder("site-" + port)
                .storage(disk)
                .retention(retention)
                .autoCompaction(broken == null) // the seeds that reveal a broken rule are those without reports
                .time(() -> Instant.ofEpochMilli(EPOCH_MILLIS + cluster.now / 1_000_000 + skewMillis))
                .ticker(() -> cluster.now)
                .random(identities);
        if (disk.loadSnapshot().isEmpty()) {
            builder.parts().id(firstId);
        }
        return (broken == null ? builder : broken.breakRules(builder)).open();
    }

    void start(int... seeds) {
        disk.loseWhatWasNotForced();
        node = cluster.add(port, seeds);
    }

    void crash() {
        node().crash();
    }

    /** Replaces the disk by an empty one. The new replica has another identity or, against all rules, the same. */
    void loseDisk(ReplicaId next) {
        disk = new SimulatedDisk(cluster.random.split());
        firstId = next;
        durable = VersionVector.empty();
        lives++;
    }

    void makeBackup() {
        backup = disk.copy();
        inBackup = durable;
    }

    void restoreBackup() {
        disk = backup.copy();
        durable = inBackup;
        lives++;
    }

    /** Replaces the disk of another site by a copy of this one. */
    void cloneTo(SimulatedSite other) {
        if (other != this) {
            other.crash();
            other.disk = disk.copy();
            other.durable = durable;
            other.lives++;
        }
    }

    /** Returns how much memory of this simulation the disk takes. */
    long diskBytes() {
        return disk.bytes();
    }

    void failPowerWithin(int steps) {
        disk.failAfter(steps);
    }

    /** Cancels the power failure. */
    void repair() {
        disk.repair();
    }

    void setClock(long newSkewMillis) {
        skewMillis = newSkewMillis;
    }

    boolean isUp() {
        return node != null && node.up;
    }

    SimulatedNode<Participant.Real> node() {
        if (node == null) {
            throw new IllegalStateException(this + " was never started");
        }
        return node;
    }

    Replica replica() {
        return node().replica.replica();
    }

    NodeLimits limits() {
        return cluster.limits;
    }

    /** Returns how many disks it has had. */
    int lives() {
        return lives;
    }

    /** Returns the version that is certain to be on its disk. */
    VersionVector durable() {
        return durable;
    }

    /** Notes that all calls have returned, so that the whole state of the replica is on the disk. */
    void noteDurable() {
        durable = replica().version();
    }

    // --- state

    /** Returns the elements of a set, the words of a text and the values of registers: each is added once, and none is ever split. */
    Set<String> tags() {
        Set<String> tags = new TreeSet<>(replica().<String>set("tags").snapshot());
        tags.addAll(List.of(replica().text("notes").toString().split(" ")));
        tags.remove("");
        timed().keys().forEach(key -> tags.add(timedElement(key)));
        return tags;
    }

    private ReplicatedMapOf<String, LastWriterWinsRegister<String>, ?> timed() {
        return replica().mapOf("timed", LastWriterWinsRegister.<String>type());
    }

    private String timedElement(String key) {
        return timed().read(key, register -> register.value().orElseThrow()).orElseThrow();
    }

    long stock() {
        return replica().counter("stock").value();
    }

    long rights() {
        return replica().boundedCounter("rights").bigValue().longValueExact();
    }

    Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("tags", tags());
        values.put("stock", stock());
        values.put("rights", rights());
        values.put("prices", replica().map("prices").snapshot());
        values.put("notes", replica().text("notes").toString());
        values.put("tasks", replica().movableList("tasks").snapshot());
        values.put("books", WholeTransactionsCheck.books(replica()));
        values.put("page", replica().richText("page").passages());
        for (int i = 0; i < SHORT_LIVED; i++) {
            values.put("short-lived-" + i, replica().set("short-lived-" + i).snapshot());
        }
        return values;
    }

    // --- the user

    /** Makes a random change, during which the power may fail. */
    void act(RandomGenerator random, List<SimulatedSite> all) {
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> add();
            case 4, 5 -> remove(random);
            case 6, 7 -> {
                long amount = 1L + random.nextInt(9);
                count("stock", amount, () -> replica().counter("stock").increment(amount));
            }
            case 8 ->
                count("rights", 5, () -> replica().boundedCounter("rights").increment(5));
            case 9 -> {
                long amount = 1L + random.nextInt(3);
                count(
                        "rights",
                        -amount,
                        () -> replica().boundedCounter("rights").decrement(amount));
            }
            case 10 -> transfer(all.get(random.nextInt(all.size())));
            case 11 -> {
                int item = random.nextInt(5);
                int value = random.nextInt(100);
                attempt(() -> {
                    if (value % 3 == 0) {
                        replica().<String, Integer>map("prices").remove("sku-" + item);
                    } else {
                        replica().<String, Integer>map("prices").put("sku-" + item, value);
                    }
                    replica().<Integer>movableList("tasks").update(list -> arrange(list, item, value));
                    replica().richText("page").update(text -> mark(text, item, value));
                });
            }
            case 12 -> attempt(() -> replica().<String>set(shortLived(random)).add("x" + random.nextInt(3)));
            default -> attempt(() -> replica().<String>set(shortLived(random)).delete());
        }
    }

    /**
     * Writes a new register of a map, overwrites one or removes one. Only the site that has created a register overwrites it, and only once,
     * so no two writes are concurrent, and no clock may decide anything.
     */
    void changeTimedValue(RandomGenerator random) {
        List<String> keys = timed().keys().stream().sorted().toList();
        String own = TIMED + port + "-" + timedElements;
        ReplicaId id = replica().id();
        int choice = random.nextInt(4);
        if (choice == 0 && !keys.isEmpty()) {
            String key = keys.get(random.nextInt(keys.size()));
            String element = timedElement(key);
            boolean acknowledged = attempt(() -> timed().remove(key));
            ledger.removed(id, lastEvent(id), element, acknowledged);
        } else if (choice == 1 && keys.contains(own)) {
            timedElements++;
            boolean acknowledged = attempt(() -> timed().update(own, register -> register.assign(own + " again")));
            ledger.removed(id, lastEvent(id), own, acknowledged);
            ledger.added(id, lastEvent(id), own + " again", acknowledged);
        } else {
            String key = TIMED + port + "-" + ++timedElements;
            boolean acknowledged = attempt(() -> timed().update(key, register -> register.assign(key)));
            ledger.added(id, lastEvent(id), key, acknowledged);
        }
    }

    /** Makes a transaction, during which the power may fail. */
    void book(RandomGenerator random) {
        attempt(() -> replica().update(tx -> WholeTransactionsCheck.book(tx, random)));
    }

    private static void arrange(MovableList<Integer> tasks, int item, int value) {
        if (tasks.size() <= item) {
            tasks.add(tasks.size() / 2, value);
        } else if (value < 30) {
            tasks.remove(item);
        } else if (value < 60) {
            tasks.set(item, value);
        } else {
            tasks.move(item, value % tasks.size());
        }
    }

    private static void mark(RichText page, int item, int value) {
        if (page.length() <= item || value < 50) {
            page.insert(Math.min(item, page.length()), "p" + value);
        } else {
            page.mark(item, page.length(), "color" + value % 2, value);
        }
    }

    private static String shortLived(RandomGenerator random) {
        return "short-lived-" + random.nextInt(SHORT_LIVED);
    }

    private void add() {
        String element = port + "-" + ++elements;
        ReplicaId id = replica().id();
        boolean acknowledged = attempt(() -> {
            if (elements % 3 == 0) {
                replica().text("notes").update(text -> text.insert(beginOfAnyWord(text.value()), element + " "));
            } else {
                replica().<String>set("tags").add(element);
            }
        });
        ledger.added(id, lastEvent(id), element, acknowledged);
    }

    private int beginOfAnyWord(String text) {
        return text.indexOf(' ', text.length() * (elements % 7) / 7) + 1;
    }

    private void remove(RandomGenerator random) {
        List<String> there =
                tags().stream().filter(element -> !element.startsWith(TIMED)).toList();
        if (!there.isEmpty()) {
            String element = there.get(random.nextInt(there.size()));
            ReplicaId id = replica().id();
            boolean acknowledged = attempt(() -> {
                if (replica().<String>set("tags").contains(element)) {
                    replica().<String>set("tags").remove(element);
                } else {
                    replica().text("notes").update(text -> {
                        int start = (" " + text.value()).indexOf(" " + element + " ");
                        text.delete(start, start + element.length() + 1);
                    });
                }
            });
            ledger.removed(id, lastEvent(id), element, acknowledged);
        }
    }

    private void count(String counter, long amount, Runnable update) {
        ReplicaId id = replica().id();
        try {
            boolean acknowledged = attempt(update);
            ledger.counted(id, lastEvent(id), counter, amount, acknowledged);
        } catch (InsufficientRightsException e) {
            if (amount >= 0) {
                throw e;
            }
        }
    }

    private void transfer(SimulatedSite to) {
        var counter = replica().boundedCounter("rights");
        if (to != this
                && to.isUp()
                && !to.replica().id().equals(replica().id())
                && counter.ownRights().signum() > 0) {
            attempt(() -> counter.transfer(1, to.replica().id()));
        }
    }

    private long lastEvent(ReplicaId id) {
        return replica().version().get(id);
    }

    /** Makes an update during which the power may fail, and returns whether it has completed. */
    boolean attempt(Runnable update) {
        try {
            update.run();
            return true;
        } catch (PowerFailure failure) {
            node().crash();
            return false;
        }
    }
}
