// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Replica;
import org.crdt4j.testkit.TwinCluster.Node;

/** One random history for {@link TwinLaws}. Two replicas stay together, and in each episode a third one brings changes late. Not thread-safe. */
final class TwinHistory {

    /** The ways in which changes come late. */
    enum Episode {
        ABSENCE,
        RETIREMENT,
        NEWCOMER,
        RESTORED_BACKUP,
        EDITED_EXPORT
    }

    record Outcome(Episode episode, Object value) {}

    private static final int STEPS = 8;
    private static final int BUSY_STEPS = 3;
    private static final int MANY_CHANGES = 50;
    private static final int FEW_CHANGES = 12;

    private final long seed;
    private final TwinCluster cluster;
    private final Duration absence;
    private final SplittableRandom random;
    private final List<Node> present = new ArrayList<>();

    TwinHistory(long seed, TwinCluster cluster, Duration absence) {
        this.seed = seed;
        this.cluster = cluster;
        this.absence = absence;
        this.random = new SplittableRandom(seed);
    }

    List<Outcome> play() {
        for (int number = 0; number < 3; number++) {
            present.add(cluster.open(new InMemoryStorage()));
        }
        List<Episode> episodes = new ArrayList<>(List.of(Episode.values()));
        Collections.shuffle(episodes, new Random(random.nextLong()));
        List<Outcome> outcomes = new ArrayList<>();
        for (Episode episode : episodes) {
            workTogether();
            play(episode);
            workTogether();
            outcomes.add(new Outcome(episode, agreedValue(episode)));
        }
        return outcomes;
    }

    private void play(Episode episode) {
        Node third = present.remove(2);
        switch (episode) {
            case ABSENCE -> present.add(workAway(third));
            case RETIREMENT -> {
                present.get(0).replica().retire(third.replica().id());
                present.add(workAway(third));
            }
            case NEWCOMER -> {
                present.add(third);
                Node newcomer = workAway(cluster.open(new InMemoryStorage()));
                present.add(newcomer);
                cluster.synchronise(present);
                end(present.remove(2));
            }
            case RESTORED_BACKUP -> {
                InMemoryStorage backup = TwinCluster.backupOf(third);
                present.add(third);
                workAndWait(List.of());
                present.remove(2).replica().close();
                present.add(cluster.restore(backup));
                work(present.get(2), FEW_CHANGES);
            }
            case EDITED_EXPORT -> {
                present.add(third);
                Node editor = cluster.open(new InMemoryStorage());
                transfer(third.replica(), editor.replica());
                Node late = workAway(editor);
                transfer(late.replica(), present.get(0).replica());
                late.replica().close();
            }
        }
        cluster.synchronise(present);
    }

    private void end(Node node) {
        node.replica().close();
        present.get(0).replica().retire(node.replica().id());
    }

    /* Returns the replica as it comes back, possibly after a restart. */
    private Node workAway(Node away) {
        work(away, FEW_CHANGES);
        workAndWait(random.nextBoolean() ? List.of(away) : List.of());
        Node back = random.nextBoolean() ? restart(away) : away;
        work(back, FEW_CHANGES);
        return back;
    }

    /* The present replicas change much, and then let the time of an absence pass. The others do only their upkeep. */
    private void workAndWait(List<Node> runningAlone) {
        for (int step = 0; step < STEPS; step++) {
            if (step < BUSY_STEPS) {
                present.forEach(node -> work(node, MANY_CHANGES));
            }
            cluster.synchronise(present);
            cluster.advance(absence.dividedBy(STEPS));
            if (random.nextInt(STEPS) == 0) {
                present.set(0, restart(present.get(0)));
            }
            cluster.synchronise(present);
            cluster.advance(Duration.ofSeconds(10));
            cluster.synchronise(present);
            runningAlone.forEach(node -> cluster.synchronise(List.of(node)));
        }
    }

    private void workTogether() {
        present.forEach(node -> work(node, FEW_CHANGES));
        for (int round = 0; round < 2; round++) {
            cluster.synchronise(present);
            cluster.advance(Duration.ofSeconds(10));
        }
    }

    private void work(Node node, int changes) {
        for (int change = 0; change < changes; change++) {
            cluster.advance(Duration.ofMillis(2));
            node.user().change(random.split());
        }
    }

    private Node restart(Node node) {
        if (random.nextBoolean()) {
            node.replica().checkpoint();
        }
        node.replica().close();
        return cluster.open(node.disk());
    }

    private static void transfer(Replica from, Replica to) {
        try {
            Path file = Files.createTempFile("twin", ".export");
            try {
                from.exportTo(file);
                List<Refusal> refusals = to.importFrom(file);
                if (!refusals.isEmpty()) {
                    throw refusals.get(0).reason();
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Object agreedValue(Episode episode) {
        Object value = present.get(0).user().value();
        for (Node node : present) {
            Object other = node.user().value();
            if (!other.equals(value)) {
                throw new LawViolation(
                        "TwinLaws", "replicas converge, seed " + seed + ", after " + episode, value, other);
            }
        }
        return value;
    }
}
