// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.cluster.NodeProcess;
import org.crdt4j.processes.faults.Choices;
import org.crdt4j.processes.faults.Fault;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.verdict.Period;
import org.crdt4j.processes.verdict.Violation;

/** One run on a new database: it starts the processes, injects each fault once in a random order, lets all come to rest, and judges. */
final class Round {
    private static final int SHOWN_FOR_EACH_PROMISE = 6;

    private final long seed;
    private final Random random;
    private final List<String> users;
    private final List<Fault> faults;

    Round(long seed, List<String> users, List<Fault> faults) {
        this.seed = seed;
        this.users = users;
        random = new Random(new SplittableRandom(seed).nextLong());
        this.faults = new ArrayList<>(faults);
        Collections.shuffle(this.faults, random);
    }

    /** Throws if a promise is broken, and then keeps the folder with the logs. */
    void run(Path folder) throws Exception {
        Setup setup = Setup.random(seed, folder, random);
        System.out.println("Seed " + seed + ": " + setup);
        long start = System.nanoTime();
        try (Cluster cluster = new Cluster(setup)) {
            List<Violation> violations;
            try {
                cluster.start(2, users);
                injectFaults(cluster);
                violations = cluster.ledger().judge(finalContent(cluster));
            } catch (AssertionError | Exception failure) {
                System.out.println(cluster.threads());
                throw new AssertionError(
                        describe(folder, failure.toString(), cluster.ledger().violationsSoFar()), failure);
            }
            if (!violations.isEmpty()) {
                throw new AssertionError(describe(folder, violations.size() + " promises were broken", violations));
            }
            System.out.println("Seed " + seed + " has kept all promises in "
                    + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s: " + faults.size() + " faults, "
                    + cluster.ledger());
        }
    }

    private void injectFaults(Cluster cluster) throws Exception {
        Choices choices = new Choices(random);
        try (VisibilityProbe probe = new VisibilityProbe(cluster, new Choices(new Random(random.nextLong())))) {
            Waits.until("changes are confirmed before the first fault", () -> probe.completed() >= 3);
            for (Fault fault : faults) {
                cluster.log().add("FAULT", fault.name());
                probe.hurry();
                cluster.members().forEach(member -> member.process().tell(Command.HURRY));
                fault.injection().run(cluster, choices);
                Waits.pause(choices.briefMillis() / 3);
            }
        }
    }

    /** Returns the ids of the changes that a new process reads, after all processes have come to rest and agree with it. */
    private static Set<String> finalContent(Cluster cluster) throws IOException {
        cluster.log().add("END", "of the faults");
        cluster.members().forEach(member -> member.process().tell(Command.STOP_TRAFFIC));
        cluster.members().forEach(member -> member.process().awaitAnswers());
        NodeProcess fresh = cluster.addIdleServer().process();
        Convergence.await(cluster);
        awaitExpiry(fresh);
        Set<String> stored = new HashSet<>();
        for (SpaceName space : SpaceName.values()) {
            stored.addAll(Report.ids(fresh.callUntilDone(Command.LIST_CHANGES, space)));
            if (cluster.setup().keepsHistory()) {
                fresh.callUntilDone(Command.CHECK_HISTORY, space);
            }
        }
        checkOrders(cluster, fresh);
        cluster.members().forEach(member -> member.process().call(Command.STATS));
        return stored;
    }

    /* Each process also reports refused content when it reads the orders. */
    private static void checkOrders(Cluster cluster, NodeProcess fresh) {
        List<String> entries = List.of(fresh.callUntilDone(Command.READ_ORDERS).split(",", -1));
        if (Set.copyOf(entries).size() < entries.size()) {
            cluster.ledger()
                    .violated(
                            Promise.ONE_OUTCOME,
                            "an order is stored twice: " + entries,
                            Period.since(System.nanoTime()));
        }
        for (Member member : cluster.members()) {
            Waits.until(
                    member.name() + " has the same orders as the database",
                    () -> member.process().call(Command.READ_ORDERS).equals(fresh.call(Command.READ_ORDERS)));
        }
    }

    private static void awaitExpiry(NodeProcess server) {
        if (!Waits.within(
                Waits.LIMIT, () -> server.callUntilDone(Command.FIND_UNEXPIRED).equals("none"))) {
            throw new AssertionError("gave up waiting until the abandoned spaces expire: "
                    + server.callUntilDone(Command.FIND_UNEXPIRED));
        }
    }

    private String describe(Path folder, String what, List<Violation> violations) {
        return "Seed " + seed + " has failed; repeat it with -Dcrdt4j.seed=" + seed + ". Its logs are in " + folder
                + ".\n" + what + "\n"
                + Stream.of(Promise.values())
                        .flatMap(promise -> violations.stream()
                                .filter(each -> each.promise() == promise)
                                .map(Violation::toString)
                                .distinct()
                                .limit(SHOWN_FOR_EACH_PROMISE))
                        .collect(Collectors.joining("\n"));
    }
}
