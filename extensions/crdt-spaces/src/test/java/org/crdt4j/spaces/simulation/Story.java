// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncStatus;

/** Edits and mishaps that a seed chooses, then calm, then the verdict. */
final class Story {

    private static final long CALM_MILLIS = 100_000;

    private enum Mishap {
        LOST_FRAMES,
        REPEATED_FRAMES,
        OFFLINE,
        KILLED_SERVER,
        KILLED_CLIENT,
        OUTAGE,
        COMMITS_IN_DOUBT,
        EXPIRED_LEASE,
        RIGHTS,
        DELETED_SPACE,
        RESET,
        RESTORED_DATABASE,
        RESTORED_FILE,
        WRONG_CLOCK,
        DATE_BACK_AND_FORTH,
        SNAPSHOT,
        UNLOADING,
        LONG_PAUSE,
        LARGE_EDIT,
        EXPIRED_TOKEN,
        PRESENCE
    }

    private static final Set<Mishap> DROPPING = EnumSet.of(
            Mishap.RIGHTS, Mishap.RESET, Mishap.RESTORED_FILE, Mishap.RESTORED_DATABASE, Mishap.DELETED_SPACE);

    private static final Set<Mishap> AS_ONE_STATE =
            EnumSet.of(Mishap.WRONG_CLOCK, Mishap.DATE_BACK_AND_FORTH, Mishap.RESTORED_DATABASE);

    /* A process is closed more often during these. */
    private static final Set<Mishap> OF_STORES =
            EnumSet.of(Mishap.OUTAGE, Mishap.COMMITS_IN_DOUBT, Mishap.EXPIRED_LEASE, Mishap.RESTORED_DATABASE);

    private final World world;
    private final Model model;
    private final Faults faults;
    private final Options options;
    private final Tables tables;
    private final SplittableRandom random;
    /* Each story has only some kinds, or the worst would hide the others. */
    private final List<Mishap> mishaps = new ArrayList<>();
    private final List<Long> backups = new ArrayList<>();
    private final Map<Long, Long> times = new HashMap<>();

    private final boolean hasShutdowns;

    /* Whether the operator forgets to empty the pool of identities at one restore. */
    private final boolean forgetsTheStep;

    private boolean hasForgottenTheStep;
    private boolean hasLostRights;
    private boolean keepsACopy;
    private int restores;

    /** Creates a story. One about restores always has them, and an operator who may forget the step. */
    Story(World world, Options options, SplittableRandom random, boolean isAboutRestores) {
        this.options = options;
        this.world = world;
        this.random = random;
        model = world.model;
        faults = new Faults(world);
        tables = new Tables(world, options.hasPages);
        hasShutdowns = world.agenda.random("shutdowns").nextBoolean();
        forgetsTheStep = world.agenda.random("operator").nextInt(4) == 0 || isAboutRestores;
        world.database.onEndOfPool = () -> {
            world.count("restores that a server has noticed");
            if (!hasForgottenTheStep) {
                world.fail("a server has ended the pool of identities without a reason");
            }
        };
        for (Mishap mishap : Mishap.values()) {
            if (random.nextInt(5) < 2
                    || mishap == Mishap.OFFLINE
                    || (isAboutRestores && mishap == Mishap.RESTORED_DATABASE)) {
                mishaps.add(mishap);
            }
        }
        if (mishaps.contains(Mishap.LARGE_EDIT) && random.nextBoolean()) {
            mishaps.removeAll(DROPPING);
        }
        for (World.Device device : world.devices) {
            boolean isAnn = device.name.equals("ann");
            model.grant(device.name, "family", Access.WRITE);
            model.grant(device.name, "news", isAnn ? Access.WRITE : Access.READ);
            model.grant(device.name, "diary", isAnn ? Access.WRITE : Access.NONE);
        }
        takeBackup();
    }

    private boolean mayForgetTheStep() {
        return forgetsTheStep && mishaps.contains(Mishap.RESTORED_DATABASE);
    }

    private void takeBackup() {
        long moment = model.moment();
        backups.add(moment);
        times.put(moment, world.agenda.now());
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    void tell(int steps) {
        world.note(options::toString);
        for (int step = 0; step < steps; step++) {
            String space = random.nextBoolean() ? "family" : any(World.SPACES);
            World.Device device = any(world.devices);
            World.Server server = any(world.servers);
            int choice = random.nextInt(10);
            try {
                useTable(device, server, space);
                if (choice < 4) {
                    edit(device.name, device.run.space(space), true, 0);
                } else if (choice < 6) {
                    edit(server.name, server.run.space(space), false, 0);
                } else {
                    Mishap mishap = any(mishaps);
                    world.note(() -> mishap + " " + device.name + " " + server.name + " " + space);
                    world.count(mishap.name());
                    suffer(mishap, device, server, space);
                    maybeShutDown(mishap, device, server, space);
                }
            } catch (StoreException outage) {
                world.count("uses in an outage");
            }
            world.pass(random.nextInt(random.nextInt(5) == 0 ? 2_000 : 120));
            takeBackup();
        }
        calmDown();
        judge();
        if (options.hasTables) {
            tables.checkAtRest();
        }
    }

    private void useTable(World.Device device, World.Server server, String space) {
        SplittableRandom choice = world.agenda.random("uses of tables");
        if (options.hasTables && choice.nextBoolean()) {
            boolean isClient = choice.nextInt(3) > 0;
            boolean isRefused = isClient && mayWriteWhatIsRefused() && choice.nextInt(5) == 0;
            tables.use(isClient ? device.run : server.run, space, isRefused);
        }
    }

    /*
     * A limit of the model: what a restore has lost is known only as a state, which has no transactions. A state that is larger than a message
     * comes back in parts, and the device may lose the space between two of them.
     */
    private boolean mayBeTorn() {
        return mishaps.contains(Mishap.LARGE_EDIT) && restores > 0;
    }

    private Model.View view(String who, Space space) {
        Model.View view = Edits.view(space);
        model.checkAuthorized(who, space.name(), view);
        if (!mayBeTorn()) {
            model.checkExact(space.name(), view, space.name() + " at " + who);
        }
        return view;
    }

    private void edit(String author, Space space, boolean isClient, int pictures) {
        useOptions(author, space, isClient);
        Model.View seen = view(author, space);
        Model.Edit edit = model.edit(author, space.name());
        edit.pictures = pictures;
        edit.isUnauthorized = isClient && model.access(author, space.name()) != Access.WRITE;
        world.note(() -> author + " writes " + edit.word + " on " + seen.done());
        boolean isTorn = !model.isExact(space.name(), seen);
        Runnable change = () -> Edits.make(edit, space, seen, isTorn, random);
        Runnable stored = () -> edit.storedAt = model.moment();
        if (isClient && random.nextBoolean()) {
            var unused = space.sync().confirm(change).thenRun(stored);
        } else {
            var unused = space.confirm(change).thenRun(isClient ? () -> edit.isOnDevice = true : stored);
        }
    }

    private void useOptions(String author, Space space, boolean isClient) {
        SplittableRandom choice = world.agenda.random(author + " options");
        try {
            options.initialize(author, space);
        } catch (IllegalStateException refusal) { // a server has not noticed yet that a restore has undone a deletion
            if (restores == 0 || !refusal.getMessage().endsWith("try again")) {
                throw refusal;
            }
            world.count("initial content to try again");
        }
        if (options.expires && choice.nextInt(4) == 0) {
            space.set(Options.BRIEF).add(author);
        }
        if (options.hasRule && isClient && choice.nextInt(4) == 0 && mayWriteWhatIsRefused()) {
            world.count("refused edits");
            space.set(Options.LOCKED).add(author);
        }
    }

    /*
     * A limit of the model: a state has no single changes, so a refusal sets aside all unsent changes that it cannot tell from the refused one.
     * They stay readable as work, but the model would count them as lost. So stories that can cause a state write nothing that is refused.
     */
    private boolean mayWriteWhatIsRefused() {
        return options.hasRule && Collections.disjoint(mishaps, AS_ONE_STATE);
    }

    private void suffer(Mishap mishap, World.Device device, World.Server server, String space) {
        Run run = random.nextBoolean() ? device.run : server.run;
        switch (mishap) {
            case LOST_FRAMES -> faults.loseFrames(device);
            case REPEATED_FRAMES -> faults.repeatFrames(device, server);
            case OFFLINE -> {
                device.isOffline = !device.isOffline && random.nextBoolean();
                faults.disconnect(device);
            }
            case KILLED_SERVER -> faults.restart(server, random.nextBoolean());
            case KILLED_CLIENT -> faults.restart(device, () -> {});
            case OUTAGE -> faults.cutStore(run, random.nextInt(2_000));
            case COMMITS_IN_DOUBT -> faults.loseAnswersOfStore(run, random.nextInt(2_000));
            case EXPIRED_LEASE -> server.run.line.expire();
            case RIGHTS -> changeRights(device, server, space);
            case DELETED_SPACE -> delete(server, space);
            case RESET -> reset(device, space);
            case RESTORED_DATABASE -> restoreDatabase();
            case RESTORED_FILE ->
                faults.restart(device, () -> {
                    device.file.restore(backup());
                    model.fileRestored(device.name);
                });
            case WRONG_CLOCK -> {
                device.skew = Duration.ofMinutes(random.nextInt(-90, 90));
                maybeSetTheDate(server);
            }
            case DATE_BACK_AND_FORTH -> editAtAnotherDate(device, space);
            case UNLOADING -> run.stepped().unload();
            case LONG_PAUSE -> {
                world.pass(4_000);
                world.agenda.skip(random.nextBoolean() ? Duration.ofMinutes(15) : Duration.ofDays(8));
                world.runs().forEach(each -> each.stepped().maintain());
            }
            case LARGE_EDIT -> edit(run.name, run.space(space), run == device.run, 1 + random.nextInt(25));
            case EXPIRED_TOKEN -> faults.expireToken(device, server, random.nextInt(2_000));
            case SNAPSHOT -> run.stepped().snapshot(space);
            case PRESENCE ->
                device.run.space(space).sync().showPresence(Map.of("at", Model.stamp(space) + model.moment()));
        }
    }

    /* A limit of the model: a wrong clock of a server can hide a restore that the store has not noticed. */
    private void maybeSetTheDate(World.Server server) {
        SplittableRandom choice = world.agenda.random("date of a server");
        if (choice.nextBoolean() && !mayForgetTheStep()) {
            long seconds = List.of(0, 0, 75, 3_600, 400 * 86_400).get(choice.nextInt(5));
            server.skew = Duration.ofSeconds(choice.nextBoolean() ? seconds : -seconds);
            world.count("dates set at servers");
            world.note(() -> "  the clock of " + server.name + " is off by " + server.skew);
        }
    }

    /* Others edit meanwhile, so they may remove what the device has written before. A short pause can also bring its clock back to those writes. */
    private void editAtAnotherDate(World.Device device, String space) {
        if (random.nextBoolean()) {
            device.isOffline = true;
            faults.disconnect(device);
        }
        world.count(device.isOffline ? "dates set offline" : "dates set online");
        Duration before = device.skew;
        Duration change = Duration.ofSeconds(any(List.of(65, 75, 3_600, 86_400, 400 * 86_400)));
        device.skew = random.nextInt(3) == 0 ? before.plus(change) : before.minus(change);
        String setting = "  its clock is off by " + device.skew + (device.isOffline ? ", offline" : "");
        world.note(() -> setting);
        try {
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                World.Server server = any(world.servers);
                edit(server.name, server.run.space(space), false, 0);
                edit(device.name, device.run.space(space), true, 0);
                world.pass(random.nextInt(random.nextInt(4) == 0 ? 8_000 : 100));
            }
        } finally {
            device.skew = random.nextBoolean() ? before : Duration.ZERO;
            device.isOffline &= random.nextBoolean();
        }
    }

    /* The mishap is still under way, and half of the processes have made a last change. */
    private void maybeShutDown(Mishap mishap, World.Device device, World.Server server, String space) {
        SplittableRandom choice = world.agenda.random("shutdown");
        if (!hasShutdowns || choice.nextInt(100) >= (OF_STORES.contains(mishap) ? 60 : 10)) {
            return;
        }
        boolean isServer = choice.nextInt(3) > 0;
        Run run = isServer ? server.run : device.run;
        world.pass(choice.nextBoolean() ? 0 : choice.nextInt(300));
        try {
            if (choice.nextBoolean()) {
                edit(run.name, run.space(space), !isServer, 0);
            }
        } catch (StoreException outage) {
            world.count("uses in an outage");
        }
        if (isServer) {
            faults.shutDown(server, choice.nextBoolean());
        } else {
            faults.shutDown(device);
        }
    }

    private void changeRights(World.Device device, World.Server server, String space) {
        if (!space.equals("diary")) {
            if (random.nextBoolean()) { // so that an answer is waiting for a commit
                world.servers.forEach(each -> edit(each.name, each.run.space(space), false, 0));
                var unused = device.run.space(space).sync().synced();
                world.pass(random.nextInt(60));
            }
            Access drawn = any(List.of(Access.values()));
            /* A limit of the model: revoked work has no signed version, from which a server could tell that its base was lost. */
            Access access = drawn == Access.NONE && mayForgetTheStep() ? Access.READ : drawn;
            world.note(() -> "  is " + access);
            model.grant(device.name, space, access);
            if (random.nextInt(4) > 0) {
                server.endpoint.accessChanged(space);
            }
        }
    }

    /* Deleting waits for a commit, which no other thread would make. */
    private void delete(World.Server server, String name) {
        Space space = server.run.space(name);
        space.refresh();
        var stored = space.confirm(() -> {});
        if (stored.isDone() && !server.run.stepped().wantsToCommit()) {
            Model.View before = view(server.name, space);
            world.devices.forEach(device -> model.allowDrop(device.name, name));
            world.database.onDelete = deleted -> model.deleted(name, before.done());
            space.delete();
            world.wires.forEach(wire -> wire.sent.clear());
        }
    }

    private void reset(World.Device device, String space) {
        model.allowDrop(device.name, space);
        var sync = device.run.space(space).sync();
        var unused = random.nextBoolean() ? sync.reset() : sync.deleteFromDevice();
    }

    private long backup() {
        return backups.get(Math.max(0, backups.size() - 1 - random.nextInt(25)));
    }

    /* A limit of the model: a further restore could lose the marks that tell the two histories of a forgotten step apart. */
    private void restoreDatabase() {
        if (hasForgottenTheStep) {
            return;
        }
        hasForgottenTheStep = forgetsTheStep
                && !hasLostRights
                && world.agenda.random("operator").nextInt(3) > 0;
        long backup = backup();
        List<World.Server> stopped = world.servers.stream()
                .filter(server -> random.nextInt(3) > 0 || hasForgottenTheStep)
                .toList();
        world.note(() -> "  stopped: " + stopped.stream().map(each -> each.name).toList());
        stopped.forEach(server -> world.kill(server.run));
        world.note(() -> "  back to " + times.get(backup));
        if (hasForgottenTheStep) {
            world.count("restores without the step");
            world.note(() -> "  with the old identities");
            world.agenda.skip(Duration.ofSeconds(1));
            world.database.restoreUnnoticed(backup);
        } else {
            world.database.restore(backup);
        }
        if (world.agenda.random("failover").nextBoolean()) {
            world.count("long failovers");
            world.servers.stream()
                    .filter(server -> !stopped.contains(server))
                    .forEach(server -> server.run.stepped().outlastLease());
        }
        model.databaseRestored(backup);
        restores++;
        maybeLoseRights();
        world.devices.forEach(device -> World.SPACES.forEach(space -> model.allowDrop(device.name, space)));
        world.wires.forEach(wire -> wire.sent.clear());
        stopped.forEach(World.Server::start);
    }

    /* The rights are in the restored database too. A story with the forgotten step has no revocation, as changeRights explains. */
    private void maybeLoseRights() {
        SplittableRandom choice = world.agenda.random("lost rights");
        if (hasForgottenTheStep || choice.nextBoolean()) {
            return;
        }
        hasLostRights = true;
        world.count("restores that lose rights");
        String space = choice.nextBoolean() ? "family" : World.SPACES.get(choice.nextInt(World.SPACES.size()));
        for (World.Device device : world.devices) {
            if (choice.nextInt(4) > 0) {
                world.note(() -> "  " + device.name + " has no access to " + space);
                model.grant(device.name, space, Access.NONE);
            }
        }
    }

    /* Nobody asks for a synchronisation: all has to come by itself. */
    private void calmDown() {
        world.note(() -> "calm");
        world.pass(2_000);
        for (World.Device device : world.devices) {
            device.isOffline = false;
            World.SPACES.forEach(space -> device.run.space(space).sync());
        }
        world.pass(CALM_MILLIS);
        assertTrue(world.agenda.now() - world.answeredAt > 3_000, "clients keep asking though nothing changes");
    }

    private void judge() {
        for (String space : World.SPACES) {
            Model.View served = served(space);
            for (World.Device device : world.devices) {
                Model.View mine = view(device.name, device.run.space(space));
                String where = space + " at " + device.name + ", "
                        + device.run.space(space).sync().status();
                switch (model.access(device.name, space)) {
                    case NONE -> checkDenied(device, space, mine);
                    case READ -> assertTrue(mine.done().containsAll(served.done()), where + " lacks something");
                    case WRITE -> assertEquals(served, mine, where);
                }
            }
        }
        world.note(() -> "all may write");
        World.SPACES.forEach(space -> world.devices.forEach(device -> model.grant(device.name, space, Access.WRITE)));
        world.servers.forEach(server -> server.endpoint.accessChanged());
        world.pass(keepsACopy ? 50_000 : 20_000); // such a device asks again within 30 s
        for (String space : World.SPACES) {
            Model.View served = served(space);
            for (World.Device device : world.devices) {
                SyncStatus status = device.run.space(space).sync().status();
                String where = space + " at " + device.name + ", " + status;
                assertEquals(served, view(device.name, device.run.space(space)), where);
                assertEquals(
                        Options.defaults(world.servers.get(0).run.space(space)),
                        Options.defaults(device.run.space(space)),
                        where + ": the initial content");
                assertEquals(expectedState(device.run.space(space).sync()), status.state(), where);
            }
            for (int kept = model.checkPromises(space, served); kept > 0; kept--) {
                world.count("promises kept");
            }
        }
    }

    private void checkDenied(World.Device device, String space, Model.View mine) {
        SpaceSync sync = device.run.space(space).sync();
        if (restores > 0
                && sync.status().state() == SyncStatus.State.OFFLINE
                && sync.report().hasReason(SyncReason.Kind.NO_ACCESS)) {
            keepsACopy = true;
        } else {
            model.checkOnlyOwn(device.name, space, mine);
        }
    }

    /*
     * A limit of the model: a revocation takes the changes of other users from the device, so it cannot bring them back after a restore. Its
     * revoked work cannot return without those on which it builds. The device has to keep that work, and to say so.
     */
    private SyncStatus.State expectedState(SpaceSync sync) {
        boolean lacksBase = sync.status().toString().contains("build on something that the server does not have");
        return restores > 0 && lacksBase && !sync.setAside().isEmpty()
                ? SyncStatus.State.REFUSED
                : SyncStatus.State.STORED;
    }

    /* What the servers show has to be what a new one reads from the database. */
    private Model.View served(String space) {
        World.Server fresh = world.new Server("fresh");
        Model.View stored = view("the database", fresh.run.space(space));
        options.checkStored(fresh.run.space(space), restores);
        fresh.run.kill();
        for (World.Server server : world.servers) {
            assertEquals(stored, view(server.name, server.run.space(space)), space + " at " + server.name);
        }
        return stored;
    }
}
