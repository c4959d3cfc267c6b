// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.replica.store.SyncRules;
import org.crdt4j.testing.WrongClocks;
import org.jspecify.annotations.Nullable;

/**
 * One seeded schedule of the pure protocol: production replicas on a network that loses, doubles, delays and reorders, that is cut
 * and healed, with replicas that join, restart, and lose everything. Time is virtual; the same seed is the same schedule.
 */
final class ProtocolSimulation {

    @SuppressWarnings("ArrayRecordComponent") // a carrier; nobody compares flights
    private record Flight(int to, int from, byte[] message) {}

    private record Answer(int to, int from, Iterator<byte[]> messages) {}

    private static final int MAX_SITES = 8;
    private static final int MAX_FLIGHTS = 200;
    private static final int MAX_SKEW_MILLIS = 20_000;

    private final Random random;

    /* draws which site runs which version of the application; null if all run the same */
    private final @Nullable Random versions;

    /* draws who ends and gives its identity to whom; null if all replicas have a storage, and are back */
    private final @Nullable Random successions;

    /* draws when a backup is made and put back; null if none is */
    private final @Nullable Random backups;

    /* whether sites also send what another lacks without being asked */
    private final boolean sendsDeltas;

    /* further objects, which have a time to live; null if there are none */
    private final @Nullable SimulatedCarts carts;

    /* draws the jumps of the clocks; null if they only differ a little */
    private final @Nullable Random jumps;

    private final long[] clockErrors = new long[MAX_SITES];
    private final Set<String> newTypes;
    private final SimulatedPlan plan;
    private final Map<String, SimulatedKind<?, ?, ?>> objects;
    private final SimulatedHistory history = new SimulatedHistory();
    private final List<SimulatedSite> sites = new ArrayList<>();
    private final List<Flight> flights = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private final Set<Set<Integer>> cuts = new HashSet<>();
    private @Nullable Path export;
    private long nowMillis;
    private long messages;
    private long joiners;
    private long restarts;
    private long crashes;
    private long retirements;
    private long transactions;
    private long restored;

    private enum Cast {
        ALIKE,
        OF_TWO_VERSIONS,
        WITHOUT_STORAGE,
        WITH_TEXTS,
        WITH_BACKUPS,
        WITH_DELTAS,
        WITH_EXPIRY,
        WITH_JUMPING_CLOCKS
    }

    private ProtocolSimulation(long seed, SyncRules rules, boolean reusesIdentity, Cast cast) {
        random = new Random(seed);
        versions = cast == Cast.OF_TWO_VERSIONS ? new Random(~seed) : null;
        successions = cast == Cast.WITHOUT_STORAGE ? new Random(~seed) : null;
        backups = cast == Cast.WITH_BACKUPS ? new Random(~seed) : null;
        sendsDeltas = cast == Cast.WITH_DELTAS;
        carts = cast == Cast.WITH_EXPIRY ? new SimulatedCarts(seed, () -> nowMillis, 2L * MAX_SKEW_MILLIS) : null;
        jumps = cast == Cast.WITH_JUMPING_CLOCKS ? new Random(~seed) : null;
        nowMillis = jumps == null ? 1_000_000 : WrongClocks.PRESENT_MILLIS;
        SimulatedPlan drawn = SimulatedPlan.draw(random, rules, reusesIdentity);
        plan = jumps == null ? drawn : drawn.withoutGivenVersions();
        objects = jumps == null ? SimulatedKinds.draw(random) : SimulatedKinds.drawWithoutGivenTimes(random);
        if (cast == Cast.WITH_TEXTS || (jumps != null && jumps.nextInt(4) == 0)) {
            objects.put("object1", new SimulatedTexts());
            objects.put("object2", new SimulatedRichTexts());
            objects.put("object3", new SimulatedMovableLists());
        }
        newTypes = versions == null ? Set.of() : drawNewTypes(versions);
        for (int site = 0; site < plan.sites(); site++) {
            addSite();
        }
    }

    /**
     * Runs one schedule.
     *
     * @throws IllegalStateException if anything is not as it must be
     */
    static SimulatedTotals run(long seed, SyncRules rules, boolean reusesIdentity) {
        return new ProtocolSimulation(seed, rules, reusesIdentity, Cast.ALIKE).run();
    }

    /**
     * Runs one schedule in which some replicas lack types that others have, and are started again with another version. In the end, a new
     * replica is restored from the export of one that lacks types.
     */
    static SimulatedTotals runMixed(long seed, Path export) {
        ProtocolSimulation schedule = new ProtocolSimulation(seed, new SyncRules(), false, Cast.OF_TWO_VERSIONS);
        schedule.export = export;
        return schedule.run();
    }

    /** Runs one schedule with texts among the objects. */
    static SimulatedTotals runTexts(long seed) {
        return new ProtocolSimulation(seed, new SyncRules(), false, Cast.WITH_TEXTS).run();
    }

    /** Runs one schedule of replicas without a storage: each that ends gives its identity to others, which pass it on. */
    static SimulatedTotals runSuccessions(long seed) {
        return new ProtocolSimulation(seed, new SyncRules(), false, Cast.WITHOUT_STORAGE).run();
    }

    /** Runs one schedule in which machines are set back to an earlier state, and write before they meet a peer. */
    static SimulatedTotals runRestoring(long seed) {
        return new ProtocolSimulation(seed, new SyncRules(), false, Cast.WITH_BACKUPS).run();
    }

    /** Runs one schedule in which sites also exchange the messages of {@link Replica#deltasSince}. */
    static SimulatedTotals runDeltas(long seed) {
        return new ProtocolSimulation(seed, new SyncRules(), false, Cast.WITH_DELTAS).run();
    }

    /**
     * Runs one schedule in which clocks jump both ways, and stay wrong to the end. No replica is retired. It leaves out the two exceptions of
     * the rule for clocks: times that the application passes, and {@code compact(versions)}.
     */
    static SimulatedTotals runJumpingClocks(long seed) {
        return new ProtocolSimulation(seed, new SyncRules(), false, Cast.WITH_JUMPING_CLOCKS).run();
    }

    /** Runs one schedule in which further objects have a time to live, and returns how many of their items expired on the way. */
    static int runExpiring(long seed) {
        ProtocolSimulation schedule = new ProtocolSimulation(seed, new SyncRules(), false, Cast.WITH_EXPIRY);
        schedule.run();
        SimulatedCarts carts = Objects.requireNonNull(schedule.carts);
        List<Replica> replicas =
                schedule.sites.stream().map(SimulatedSite::replica).toList();
        int expired = carts.check(replicas, schedule.crashes > 0);
        schedule.nowMillis += carts.lifetimeMillis();
        replicas.get(0).expire();
        schedule.settle();
        carts.checkExpired(replicas);
        return expired;
    }

    private SimulatedTotals run() {
        for (int step = 0; step < plan.steps(); step++) {
            step(step);
        }
        if (versions != null) {
            settleMixed();
        }
        settle();
        return totals();
    }

    private Set<String> drawNewTypes(Random drawing) {
        return objects.values().stream()
                .map(SimulatedKind::typeName)
                .filter(type -> drawing.nextInt(3) > 0)
                .collect(Collectors.toSet());
    }

    private void drawVersion(SimulatedSite site) {
        if (versions != null) {
            site.useVersionWithout(versions.nextBoolean() ? newTypes : Set.of());
        }
    }

    /* Also while versions mix, all come to have the same; then all get the new one. */
    private void settleMixed() {
        clear();
        VersionVector version = VersionVector.empty();
        // A limit of the protocol: if no replica can read an object, none can join its messages into one state, so a
        // copy may stay
        // incomplete. One replica with the type has to be enough. FirstCopyFromAnOldNodeTest shows such a case.
        if (!areEqualAfterTalking() && hasObjectThatNoneCanRead()) {
            SimulatedSite first = sites.get(0);
            first.useVersionWithout(Set.of());
            first.restart();
            areEqualAfterTalking();
        }
        for (SimulatedSite site : sites) {
            version = version.join(site.replica().version());
        }
        if (!hasObjectThatNoneCanRead()) {
            sites.stream()
                    .filter(site -> !site.replica().unreadable().isEmpty())
                    .findFirst()
                    .ifPresent(site -> site.checkExport(Objects.requireNonNull(export)));
        }
        for (SimulatedSite site : sites) {
            if (!site.replica().version().equals(version)) {
                throw new IllegalStateException("while versions mix, site " + site.number + " is at "
                        + site.replica().version() + ", not at " + version);
            }
            site.useVersionWithout(Set.of());
            site.restart();
            site.check();
        }
    }

    private boolean hasObjectThatNoneCanRead() {
        return sites.stream()
                .flatMap(site -> site.replica().unreadable().stream().map(Refusal::object))
                .anyMatch(name ->
                        sites.stream().noneMatch(site -> site.replica().names().contains(name)));
    }

    private boolean areEqualAfterTalking() {
        for (int round = 0; round < 3 * sites.size() + 6; round++) {
            everybodyTalks();
        }
        return sites.stream().map(site -> site.replica().version()).distinct().count() == 1;
    }

    private SimulatedTotals totals() {
        SimulatedTotals own = new SimulatedTotals(
                1,
                history.size(),
                transactions,
                messages,
                joiners,
                restarts,
                crashes,
                retirements,
                0,
                0,
                0,
                0,
                restored);
        return sites.stream().map(SimulatedSite::totals).reduce(own, SimulatedTotals::plus);
    }

    private SimulatedSite addSite() {
        int number = sites.size();
        long skew = random.nextInt(-MAX_SKEW_MILLIS, MAX_SKEW_MILLIS);
        SimulatedSite site = new SimulatedSite(
                number,
                plan,
                objects,
                history,
                () -> Instant.ofEpochMilli(nowMillis + skew + clockErrors[number]),
                builder -> carts == null ? builder : carts.withTimeToLive(builder),
                push -> spread(number, push),
                successions);
        sites.add(site);
        site.isMixed = versions != null;
        site.isLedgerKnownToAll = Collections.disjoint(newTypes, SimulatedLedger.TYPES);
        if (backups != null) {
            site.expectBackups();
        }
        if (versions != null) {
            drawVersion(site);
            site.restart();
        }
        return site;
    }

    private SimulatedSite any() {
        return sites.get(random.nextInt(sites.size()));
    }

    private SimulatedSite other(SimulatedSite site) {
        return sites.get((site.number + 1 + random.nextInt(sites.size() - 1)) % sites.size());
    }

    private void step(int step) {
        nowMillis += random.nextInt(20) * (plan.compactsByItself() ? 200L : 1); // reports are seconds apart
        if (successions != null && successions.nextInt(8) == 0) {
            succeed(successions);
        }
        if (backups != null) {
            backUpOrRestore(backups);
        }
        if (jumps != null && jumps.nextInt(15) == 0) {
            clockErrors[jumps.nextInt(sites.size())] = WrongClocks.drawError(jumps);
        }
        SimulatedSite site = any();
        if (carts != null) {
            nowMillis += carts.drawPause();
            carts.act(site.replica());
        }
        double choice = random.nextDouble();
        if (choice < 0.35) {
            if (step / 60 % 3 < 2) {
                if (random.nextInt(5) > 0) {
                    site.act(random);
                } else {
                    site.transfer(random);
                    transactions++;
                }
            }
        } else if (choice < 0.43 && sendsDeltas) {
            sendDeltas(site, other(site));
        } else if (choice < 0.48) {
            send(site.number, other(site).number, site.replica().digest());
        } else if (choice < 0.76) {
            deliverAny();
        } else if (choice < 0.92) {
            continueAnswer();
        } else if (choice < 0.94) {
            cutOrHeal(site, other(site));
        } else if (choice < 0.95 && successions == null) {
            drawVersion(site);
            site.restart();
            forgetAnswersOf(site);
            restarts++;
            site.check();
        } else if (choice < 0.955) {
            join();
        } else if (choice < 0.96) {
            crash(site);
        } else if (choice < 0.968 && jumps == null) {
            retirements += site.retire(random) ? 1 : 0;
            site.check();
        } else if (plan.compacts()) {
            site.replica().compact(versions());
            site.check();
        }
    }

    /* Either the messages travel like any other, or they arrive at once and must bring everything. */
    private void sendDeltas(SimulatedSite from, SimulatedSite to) {
        List<byte[]> deltas = from.replica().deltasSince(to.replica().version());
        if (random.nextBoolean()) {
            deltas.forEach(message -> send(from.number, to.number, message));
            return;
        }
        /* a waiting event that takes effect meanwhile can restart a scan */
        boolean isScan = !to.replica()
                .state()
                .version()
                .covers(from.replica().state().received().floor());
        deltas.forEach(message -> deliver(new Flight(to.number, from.number, message), answers));
        if (!isScan && !to.replica().state().version().covers(from.replica().version())) {
            throw new IllegalStateException(
                    "site " + to.number + " lacks events after the deltas of site " + from.number);
        }
    }

    /* An identity is passed on, or a replica ends in order: one other, not always the heir, gets all that it has. */
    private void succeed(Random drawing) {
        SimulatedSite site = sites.get(drawing.nextInt(sites.size()));
        SimulatedSite heir = sites.get(drawing.nextInt(sites.size()));
        SimulatedSite witness = other(site);
        if (drawing.nextInt(3) > 0) {
            site.replica().parts().succession().passOn(heir.replica().id());
        } else if (site.replica().parts().succession().handOver(heir.replica().id())) {
            for (int round = 0; round < 3; round++) {
                exchange(site, witness);
            }
            if (witness.replica().version().covers(site.replica().version())) {
                site.end();
                forgetAnswersOf(site);
                restarts++;
            }
        }
        site.check();
    }

    /* What no other site has is lost with the disk, so one other site gets everything before. */
    private void backUpOrRestore(Random drawing) {
        SimulatedSite site = sites.get(drawing.nextInt(sites.size()));
        int choice = drawing.nextInt(40);
        if (choice < 2) {
            site.backUp();
        } else if (choice == 2 && site.hasBackup()) {
            SimulatedSite witness = other(site);
            for (int round = 0; round < 4; round++) {
                exchange(site, witness);
                exchange(witness, site);
            }
            if (witness.replica().version().covers(site.replica().version())) {
                site.putBackupBack(random, drawing.nextInt(6));
                forgetAnswersOf(site);
                restored++;
                site.check();
            }
        }
    }

    /* of all replicas that there are, or will be again */
    private List<VersionVector> versions() {
        return sites.stream().flatMap(SimulatedSite::versions).toList();
    }

    private void spread(int from, byte[] message) {
        for (SimulatedSite to : sites) {
            if (to.number != from && random.nextInt(3) > 0) {
                send(from, to.number, message);
            }
        }
    }

    private void send(int from, int to, byte[] message) {
        if (cuts.contains(Set.of(from, to)) || random.nextDouble() < plan.loss()) {
            return;
        }
        for (int copies = random.nextDouble() < plan.duplication() ? 2 : 1; copies > 0; copies--) {
            flights.add(new Flight(to, from, message));
        }
        if (flights.size() > MAX_FLIGHTS) {
            flights.remove(0);
        }
    }

    private void deliverAny() {
        if (flights.isEmpty()) {
            return;
        }
        int index = random.nextInt(flights.size());
        Flight flight = flights.get(index);
        if (random.nextDouble() >= plan.staleness()) {
            flights.remove(index);
        }
        deliver(flight, answers);
    }

    private void deliver(Flight flight, Collection<Answer> replies) {
        messages++;
        SimulatedSite site = sites.get(flight.to);
        Reaction reaction;
        try {
            reaction = site.replica().receive(flight.message);
        } catch (StaleReplicaException refusal) { // its author was retired and has not heard of it yet
            return;
        }
        if (reaction.grew()) {
            send(flight.to, other(site).number, flight.message);
        }
        if (reaction.replies().hasNext()) {
            replies.add(new Answer(flight.from, flight.to, reaction.replies()));
        }
        site.check();
    }

    private void continueAnswer() {
        if (answers.isEmpty()) {
            return;
        }
        int index = random.nextInt(answers.size());
        Answer answer = answers.get(index);
        send(answer.from, answer.to, answer.messages.next());
        if (!answer.messages.hasNext()) {
            answers.remove(index);
        }
    }

    private void forgetAnswersOf(SimulatedSite site) {
        answers.removeIf(answer -> answer.from == site.number);
    }

    private void cutOrHeal(SimulatedSite one, SimulatedSite other) {
        Set<Integer> link = Set.of(one.number, other.number);
        if (!cuts.remove(link)) {
            cuts.add(link);
        }
    }

    private void join() {
        if (sites.size() < MAX_SITES) {
            addSite();
            joiners++;
        }
    }

    private void crash(SimulatedSite site) {
        if (plan.reusesIdentity() || (plan.crashes() && backups == null)) {
            site.crash(plan.reusesIdentity());
            forgetAnswersOf(site);
            crashes++;
        }
    }

    /** Heals everything and exchanges until all agree, in a bounded number of rounds; then compares with the specification. */
    private void settle() {
        clear();
        talkUntilAllAgree();
        everybodyTalks(); // equal versions come with equal fingerprints; and somebody may retire a replica once more
        talkUntilAllAgree();
        checkAgreement();
    }

    private void clear() {
        cuts.clear();
        flights.clear();
        answers.clear();
    }

    private void talkUntilAllAgree() {
        for (int round = 0; round < 2 * sites.size() + 4 && !agree(); round++) {
            everybodyTalks();
        }
    }

    private void everybodyTalks() {
        nowMillis += 100;
        for (SimulatedSite from : sites) {
            for (SimulatedSite to : sites) {
                if (from != to) {
                    exchange(from, to);
                }
            }
        }
    }

    private boolean agree() {
        Replica first = sites.get(0).replica();
        return sites.stream()
                .allMatch(site -> site.replica().version().equals(first.version())
                        && site.values().equals(sites.get(0).values()));
    }

    private void exchange(SimulatedSite from, SimulatedSite to) {
        Deque<Answer> open = new ArrayDeque<>();
        deliver(new Flight(to.number, from.number, from.replica().digest()), open);
        for (int count = 0; !open.isEmpty(); count++) {
            if (count > 10_000) {
                throw new IllegalStateException("sites " + from.number + " and " + to.number + " never stop talking");
            }
            Answer answer = open.getFirst();
            deliver(new Flight(answer.to, answer.from, answer.messages.next()), open);
            if (!answer.messages.hasNext()) {
                open.remove(answer);
            }
        }
    }

    /* A limit of the model: a write whose only holder has lost its storage is gone, and the history cannot tell whether another replica had
     * got it. So after a crash it demands only the writes of the identities that still exist. */
    private void checkAgreement() {
        Set<ReplicaId> living = sites.stream()
                .filter(site -> successions == null || crashes == 0) // who had it of one that ended may have crashed
                .flatMap(site -> site.identities().stream())
                .collect(Collectors.toSet());
        Map<String, Object> values = sites.get(0).values();
        VersionVector version = sites.get(0).replica().version();
        for (SimulatedSite site : sites) {
            for (String object : objects.keySet()) {
                DotCover seen = site.reflected(object);
                List<String> unseen = history.unseen(object, seen, living::contains);
                if (!unseen.isEmpty()) {
                    throw new IllegalStateException("site " + site.number + " never heard of " + unseen);
                }
            }
            if (crashes == 0) {
                site.checkExactly();
            }
            site.checkLedger(sites.get(0));
            if (!site.values().equals(values) || !site.replica().version().equals(version)) {
                throw new IllegalStateException("site 0 has " + values + " at " + version + ", site " + site.number
                        + " has " + site.values() + " at " + site.replica().version());
            }
            if (crashes == 0 && site.replica().stats().divergences() > 0) {
                throw new IllegalStateException("site " + site.number + " has counted divergences");
            }
        }
    }
}
