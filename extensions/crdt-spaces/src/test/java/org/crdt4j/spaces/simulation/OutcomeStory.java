// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncStatus;

/** Changes and mishaps in one space with the features that a seed draws. It then comes to rest in stages, and is checked after each. */
final class OutcomeStory implements AutoCloseable {

    static final int STEPS = 80;
    private static final String SPACE = Office.SPACE;

    /** A device that has not come to rest after this time is stuck. It exceeds the longest pause of a client. */
    private static final long PATIENCE_MILLIS = 330_000;

    private final Draw draw;
    private final Ledger ledger = new Ledger();
    private final Office office;
    private final World world;
    private final Faults faults;
    private final Author users;
    private final Author staff;
    private final Place<?> probes = Places.probes();
    private final List<String> steps = new ArrayList<>();
    private final Set<Run> synchronised = new HashSet<>();

    /* the moments to which the database can go back */
    private final List<Long> backups = new ArrayList<>();

    OutcomeStory(Draw draw, Map<String, Integer> counts) {
        this.draw = draw;
        office = new Office(draw, ledger);
        world = new World(draw.seed, counts, office);
        faults = new Faults(world);
        office.repricing = () -> world.servers.stream()
                .filter(server -> !server.run.isClosing)
                .forEach(server -> server.run
                        .space(SPACE)
                        .document(DocumentPlaces.RATE)
                        .update(it -> it.at("price").assign(world.model.moment())));
        users = new Author(draw.places, draw.sorts(), ledger);
        List<Place<?>> open = draw.places.stream()
                .filter(place -> !place.is(Place.Trait.PROTECTED))
                .toList();
        staff = new Author(open, List.of(Edit.Sort.PLAIN), ledger);
    }

    /** Returns what has happened, without the frames. */
    List<String> steps() {
        return steps;
    }

    List<String> trace() {
        return world.trace();
    }

    private void note(String step) {
        steps.add(step);
        world.note(() -> step);
    }

    /** Tells the story, but only those of its steps that a filter accepts. The others stay the same. */
    void tell(IntPredicate isTaken) {
        note(draw.toString());
        begin();
        for (int step = 0; step < STEPS; step++) {
            SplittableRandom random = draw.random("step " + step);
            backups.add(world.model.moment());
            if (step == draw.signInStep) {
                signIn();
            }
            if (isTaken.test(step)) {
                if (draw.failoverSteps.contains(step)) {
                    failOver(draw.random("failover " + step), draw.random("shutdown in failover " + step));
                }
                try {
                    take(random, draw.random("shutdown " + step));
                } catch (StoreException outage) {
                    world.count("uses in an outage");
                }
                pass(1 + random.nextInt(random.nextInt(5) == 0 ? 2_000 : 120));
                checkNothingHasLeaked();
            }
        }
        end();
    }

    private void pass(long millis) {
        world.pass(millis);
        office.throwFinding();
    }

    private void begin() {
        if (draw.has(Feature.SERVER_CONTENT)) {
            office.writeContent(world.servers.get(0).run.space(SPACE));
            pass(2_000);
        }
        SplittableRandom random = draw.random("start");
        for (World.Device device : world.devices) {
            world.model.grant(device.name, SPACE, Access.WRITE);
            world.model.allowDrop(device.name, SPACE);
            device.isOffline = random.nextInt(3) > 0;
            open(device);
        }
    }

    private void open(World.Device device) {
        Space space = device.run.space(SPACE);
        office.initialize(device.name, space);
        if (device.isSignedIn) {
            var unused = space.sync();
        }
    }

    private void signIn() {
        for (World.Device device : world.devices) {
            if (!device.isSignedIn) {
                note(device.name + " signs in");
                if (draw.has(Feature.EARLY_SNAPSHOT)) {
                    ledger.wrote(device.name, "photo");
                    device.run
                            .space(SPACE)
                            .register("photo")
                            .assign(draw.random("photo").ints(5_000).boxed().toList());
                }
                pass(3_000);
                device.run.stepped().maintain();
                pass(1_000);
                ledger.signedIn(
                        device.name, device.file.unrecorded().read(SPACE, 0).snapshot() != null);
                device.signIn();
                open(device);
            }
        }
    }

    private void take(SplittableRandom random, SplittableRandom shutdowns) {
        World.Device device = world.devices.get(random.nextBoolean() ? 0 : random.nextInt(world.devices.size()));
        World.Server server = world.servers.get(random.nextInt(world.servers.size()));
        int choice = random.nextInt(20);
        if (choice < 5 && draw.hasDates && hasHeardItsServer(device)) {
            changeAtAnotherDate(device, random);
        } else if (choice < 12) {
            change(device, random);
        } else if (choice == 12 && !office.lacksDefaults()) {
            change(server, random);
        } else if (choice < 15) {
            device.isOffline = choice == 13 && !device.isOffline;
            note(device.name + (device.isOffline ? " goes offline" : " connects"));
            faults.disconnect(device);
        } else if (device.isSignedIn) {
            Feature mishap = draw.mishap(random);
            note(mishap + " " + device.name + " " + server.name);
            world.count(mishap.name());
            suffer(mishap, device, server, random);
            if (draw.hasShutdowns && shutdowns.nextInt(4) == 0) {
                shutDown(device, server, shutdowns);
            }
        }
    }

    private boolean hasHeardItsServer(World.Device device) {
        if (device.isSignedIn && device.run.space(SPACE).sync().status().state() == SyncStatus.State.STORED) {
            synchronised.add(device.run);
        }
        return synchronised.contains(device.run);
    }

    private void changeAtAnotherDate(World.Device device, SplittableRandom random) {
        boolean isLater = world.agenda.random("date").nextBoolean();
        note(device.name + " sets the date " + (isLater ? "forward" : "back") + " for one change");
        world.count(device.isOffline ? "dates set offline" : "dates set online");
        device.skew = Duration.ofDays(isLater ? 400 : -400);
        try {
            change(device, random);
        } finally {
            device.skew = Duration.ZERO;
        }
    }

    /* The mishap is still under way, and the device may have sent a last change. */
    private void shutDown(World.Device device, World.Server server, SplittableRandom random) {
        try {
            if (random.nextBoolean()) {
                change(device, random.split());
            }
            pass(random.nextBoolean() ? 0 : random.nextInt(300));
            if (random.nextBoolean() && !office.lacksDefaults()) {
                change(server, random.split());
            }
        } catch (StoreException outage) {
            world.count("uses in an outage");
        }
        if (random.nextInt(3) > 0) {
            note("  " + server.name + " is closed");
            faults.shutDown(server, random.nextBoolean());
        } else {
            shutDown(device);
        }
    }

    private void shutDown(World.Device device) {
        note("  " + device.name + " is closed");
        faults.shutDown(device);
        open(device);
    }

    private void failOver(SplittableRandom random, SplittableRandom shutdowns) {
        Failover.Writers writers = new Failover.Writers() {
            @Override
            public Change at(World.Device device) {
                return change(device, random.split());
            }

            @Override
            public Change at(World.Server server) {
                return change(server, random.split());
            }

            @Override
            public void shutDown(World.Device device) {
                OutcomeStory.this.shutDown(device);
            }

            @Override
            public void note(String step) {
                OutcomeStory.this.note(step);
            }
        };
        Failover failover = new Failover(world, office, writers, random);
        if (draw.hasShutdowns) {
            failover.planShutdown(shutdowns);
        }
        failover.happen();
    }

    private Change change(World.Server server, SplittableRandom random) {
        Change change = new Change(server.name, server.run);
        Space space = server.run.space(SPACE);
        make(change, space, () -> staff.change(change, space, random));
        return change;
    }

    private Change change(World.Device device, SplittableRandom random) {
        return change(device, random.nextInt(4) > 0, change -> users.change(change, device.run.space(SPACE), random));
    }

    private Change change(World.Device device, boolean asks, Consumer<Change> code) {
        Change change = new Change(device.name, device.run);
        Space space = device.run.space(SPACE);
        VersionVector before = device.run.stepped().content(SPACE).version();
        if (asks && device.isSignedIn) {
            change.answer = space.sync().confirm(() -> make(change, space, () -> code.accept(change)));
        } else {
            make(change, space, () -> code.accept(change));
        }
        /* A call that changes nothing, such as a move of an item to its own place, waits for the earlier changes. */
        if (change.description.isEmpty()
                || (change.edits.isEmpty()
                        && before.equals(device.run.stepped().content(SPACE).version()))) {
            change.answer = null;
        }
        return change;
    }

    private void make(Change change, Space space, Runnable code) {
        ledger.changes.add(change);
        try {
            var unused = space.confirm(code).thenRun(() -> change.isSaved = true);
        } finally {
            note(change.toString());
            change.buildsOnRefusedDefaults = office.buildsOnRefusedDefaults(change);
            ledger.made(change);
        }
    }

    private void suffer(Feature mishap, World.Device device, World.Server server, SplittableRandom random) {
        Run run = random.nextBoolean() ? device.run : server.run;
        switch (mishap) {
            case LOST_FRAMES -> faults.loseFrames(device);
            case REPEATED_FRAMES -> faults.repeatFrames(device, server);
            case KILLED_SERVER -> faults.restart(server, random.nextBoolean());
            case KILLED_CLIENT -> {
                faults.restart(device, () -> {});
                open(device);
            }
            case OUTAGE -> faults.cutStore(run, random.nextInt(2_000));
            case COMMITS_IN_DOUBT -> faults.loseAnswersOfStore(run, random.nextInt(2_000));
            case EXPIRED_LEASE -> server.run.line.expire();
            case EXPIRED_TOKEN -> faults.expireToken(device, server, random.nextInt(2_000));
            case SNAPSHOT -> run.stepped().snapshot(SPACE);
            case UNLOADING -> run.stepped().unload();
            case REVOCATION ->
                restrict(device, random.nextInt(3) > 0 ? Access.NONE : Access.READ, random.nextInt(6_000));
            case THROWING_RULE -> {
                office.isRuleDown = true;
                world.agenda.after(random.nextInt(3_000), () -> office.isRuleDown = false);
            }
            case RESTORE -> restore(device, random);
            case DISCARDING -> discardHeldWork(device);
            case EARLY_UPDATE -> {
                if (random.nextInt(3) == 0) {
                    updateServers();
                }
            }
            case TIME_TO_LIVE -> skip(Office.TIME_TO_LIVE.plusMinutes(5));
            default -> world.runs().forEach(each -> each.stepped().maintain());
        }
    }

    /*
     * One device has all that the database loses, and unsent changes too. So no change may be missing afterwards. This is a limit of the model:
     * the ledger has no outcome for a confirmed change that no replica has. ClientsSimulationTest restores at any moment.
     */
    private void restore(World.Device keeper, SplittableRandom random) {
        List<World.Device> online =
                world.devices.stream().filter(device -> !device.isOffline).toList();
        world.devices.forEach(device -> setOffline(device, device != keeper));
        pass(10_000);
        exchange(keeper);
        setOffline(keeper, true);
        for (int left = random.nextInt(4); left > 0; left--) {
            change(keeper, true, change -> users.change(change, keeper.run.space(SPACE), random));
        }
        backups.subList(1 + random.nextInt(backups.size()), backups.size()).clear();
        world.servers.forEach(server -> world.kill(server.run));
        world.database.restore(backups.get(backups.size() - 1));
        if (office.hasRivalDefaults()) {
            withDatabase(database -> office.restored(keeper.run.space(SPACE), database));
        }
        world.servers.forEach(World.Server::start);
        note("  the database is restored");
        online.forEach(device -> device.isOffline = false);
        keeper.isOffline = false;
        exchange(keeper);
    }

    private void setOffline(World.Device device, boolean isOffline) {
        device.isOffline = isOffline;
        faults.disconnect(device);
    }

    private void exchange(World.Device device) {
        if (!await(device.run.space(SPACE).sync().synced()::isDone)) {
            throw new Finding(Finding.Kind.STUCK, report(device));
        }
        pass(3_000);
    }

    private void restrict(World.Device device, Access access, long millis) {
        note("  " + access + " for " + millis + " ms");
        setAccess(device, access);
        world.agenda.after(millis, () -> setAccess(device, Access.WRITE));
    }

    private void setAccess(World.Device device, Access access) {
        world.model.grant(device.name, SPACE, access);
        world.servers.forEach(server -> server.endpoint.accessChanged(SPACE));
    }

    private void skip(Duration time) {
        pass(4_000);
        world.agenda.skip(time);
        office.timeHasPassed();
        world.runs().forEach(run -> run.stepped().maintain());
    }

    private void updateServers() {
        note("the servers are updated");
        pass(4_000);
        office.isUpdated = true;
        world.servers.forEach(server -> world.kill(server.run));
        world.servers.forEach(World.Server::start);
    }

    /* The device goes on while a call waits for it, and may replace a piece. So the user gets the list again, as SetAsideWork demands. */
    private void discardHeldWork(World.Device device) {
        SpaceSync sync = device.run.space(SPACE).sync();
        for (SetAsideWork work : sync.setAside()) {
            if (Ledger.isObstacle(work.reason()) && sync.setAside().contains(work)) {
                List<Integer> numbers = read(work.read());
                note(device.name + " discards " + numbers);
                ledger.of(device.name).forEach(change -> change.mayBeDiscarded |= change.mayBeHeld);
                work.discard();
                ledger.edits()
                        .filter(edit -> edit.isObstacle() && numbers.contains(edit.number))
                        .forEach(edit -> edit.isGivenUp |= !office.isUpdated);
            }
        }
    }

    private void removeHeldValues(World.Device device) {
        Space space = device.run.space(SPACE);
        for (Edit edit : ledger.edits().filter(Edit::isObstacle).toList()) {
            if (edit.author.equals(device.name)
                    && edit.place.canRemove()
                    && Author.seen(edit.place, space).contains(edit)) {
                change(device, true, change -> users.remove(change, space, edit));
            }
        }
    }

    private void end() {
        note("all are online and may write");
        pass(6_000);
        world.devices.forEach(device -> device.isOffline = false);
        if (!office.isUpdated && world.devices.stream().anyMatch(this::waitsWithItsSnapshot)) {
            updateServers();
        }
        rest();
        if (office.lacksDefaults()) {
            note("the server gets initial content");
            office.writeContent(world.servers.get(0).run.space(SPACE));
            rest();
        }
        if (isAnythingHeld() && draw.has(Feature.REMOVING)) {
            world.devices.forEach(this::removeHeldValues);
            rest();
        }
        if (isAnythingHeld() && draw.has(Feature.DISCARDING)) {
            world.devices.forEach(this::discardHeldWork);
            rest();
        }
        if (isAnythingHeld()) {
            updateServers();
            rest();
        }
        if (draw.has(Feature.FORGET_AFTER)) {
            note("the time of forgetAfter passes");
            skip(Office.FORGET_AFTER.plusDays(1));
            rest();
        }
        ledger.checkAnswers();
        receiveVisitor();
    }

    private void receiveVisitor() {
        SplittableRandom random = draw.random("visitor");
        try (Visitor visitor = new Visitor(world, office, ledger, random)) {
            note("a visitor gets access");
            visitor.getAccess();
            note("the visitor loses access");
            visitor.loseAccess();
            for (int left = 8; left > 0; left--) {
                change(world.servers.get(random.nextInt(world.servers.size())), random.split());
                pass(700);
            }
            visitor.checkNothingIsStored();
            note("the visitor gets access again");
            visitor.getAccess();
        }
        office.throwFinding();
    }

    /* A snapshot from before the sign-in goes up whole or not at all, so a value in it cannot be held back. */
    private boolean waitsWithItsSnapshot(World.Device device) {
        if (!ledger.hasSnapshot(device.name)) {
            return false;
        }
        SpaceSync sync = device.run.space(SPACE).sync();
        await(() -> isStored(device) || sync.status().state() == SyncStatus.State.REFUSED);
        return sync.report().reason().filter(Ledger::isObstacle).isPresent()
                && sync.setAside().stream().noneMatch(work -> Ledger.isObstacle(work.reason()));
    }

    private boolean isAnythingHeld() {
        return !office.isUpdated && world.devices.stream().anyMatch(device -> !isStored(device));
    }

    private boolean isStored(World.Device device) {
        return device.run.space(SPACE).sync().status().state() == SyncStatus.State.STORED;
    }

    /** Lets each device send one more acceptable change, waits until nothing more can happen, and checks all changes. */
    private void rest() {
        pass(5_000);
        for (World.Device device : world.devices) {
            Change probe = change(
                    device,
                    true,
                    change -> users.write(change, device.run.space(SPACE), probes, Edit.Sort.PLAIN, null, 0));
            await(probe.answer::isDone);
            if (!probe.isConfirmed()) {
                throw new Finding(
                        Finding.Kind.STUCK, probe + " is not stored: " + probe.failure() + ", " + report(device));
            }
        }
        for (int round = 0;
                round < 4;
                round++) { // what two servers have both written back after an expiry is dropped by their upkeep
            world.runs().forEach(run -> run.stepped().maintain());
            pass(5_000);
        }
        for (World.Device device : world.devices) {
            if (!await(() -> isStored(device) || mayWait(device))) {
                throw new Finding(Finding.Kind.STUCK, report(device));
            }
        }
        withDatabase(this::check);
    }

    private void withDatabase(Consumer<Space> reader) {
        World.Server fresh = world.new Server("fresh");
        try {
            reader.accept(fresh.run.space(SPACE));
        } finally {
            fresh.run.kill();
        }
    }

    /* The ledger checks that the work which a device holds back has a reason. */
    private boolean mayWait(World.Device device) {
        SpaceSync sync = device.run.space(SPACE).sync();
        return sync.status().state() == SyncStatus.State.REFUSED
                && (office.lacksDefaults()
                        || (!office.isUpdated
                                && sync.setAside().stream().anyMatch(work -> Ledger.isObstacle(work.reason()))));
    }

    private String report(World.Device device) {
        return device.name + " has " + device.run.space(SPACE).sync().report();
    }

    private boolean await(BooleanSupplier condition) {
        for (long waited = 0; waited < PATIENCE_MILLIS && !condition.getAsBoolean(); waited += 500) {
            pass(500);
        }
        return condition.getAsBoolean();
    }

    private void check(Space database) {
        checkNothingHasLeaked();
        List<Integer> aside = new ArrayList<>();
        for (World.Device device : world.devices) {
            for (SetAsideWork work : device.run.space(SPACE).sync().setAside()) {
                List<Integer> numbers = read(work.read());
                note("  " + device.name + " has the work " + numbers + " in " + work.objects() + ": " + work.reason());
                aside.addAll(numbers);
                world.count("pieces of work");
            }
        }
        long stored = ledger.check(new Ledger.Rest(read(database), aside, !office.isUpdated, office.lacksDefaults()));
        world.count("stored changes", (int) stored);
        office.checkInitialContent(database);
        for (World.Device device : world.devices) {
            if (isStored(device)) {
                checkEqual(device, database);
            }
        }
    }

    private void checkEqual(World.Device device, Space database) {
        Space space = device.run.space(SPACE);
        Set<String> names = new TreeSet<>(space.names("", "", 1_000));
        names.addAll(database.names("", "", 1_000));
        for (String name : names) {
            /* A server that has just loaded the space may be the first to see that an object has expired. */
            Space server = office.mayExpire(name) ? world.servers.get(0).run.space(SPACE) : database;
            if (!space.plainValue(name).equals(server.plainValue(name))) {
                throw new Finding(
                        Finding.Kind.DIFFERENT,
                        name + " is " + space.plainValue(name) + " at " + device.name + ", and "
                                + server.plainValue(name) + " at the server");
            }
        }
    }

    private List<Integer> read(ReplicaObjects objects) {
        List<Integer> numbers = new ArrayList<>(probes.read(objects));
        for (Place<?> place : draw.places) {
            List<Integer> found = place.read(objects);
            if (found.contains(-1)) {
                throw new Finding(Finding.Kind.TWICE, place + " has an amount that no edits add up to");
            }
            numbers.addAll(found);
        }
        numbers.removeIf(number -> number == Edit.DEFAULT);
        return numbers;
    }

    private void checkNothingHasLeaked() {
        for (Run run : world.runs().toList()) {
            try {
                for (Place<?> place : draw.places) {
                    for (Edit edit : Author.seen(place, run.space(SPACE))) {
                        if (edit.sort == Edit.Sort.FORBIDDEN && !edit.author.equals(run.name)) {
                            throw new Finding(Finding.Kind.LEAKED, run.name + " has " + edit + " of " + edit.change);
                        }
                    }
                }
            } catch (StoreException outage) {
                world.count("uses in an outage");
            }
        }
    }

    @Override
    public void close() {
        world.close();
    }
}
