// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;

/**
 * Lets an office and three devices do random work that is valid alone and after every merge, and compares what they show with a ledger. All
 * share one clock, and a device is online only for the step in which it synchronises. So a seed determines the outcome.
 */
final class FirmStory {
    private static final int OPEN_RECORDS = 4;

    private static final class User {
        final String name;
        final BitSet known = new BitSet();
        AnyFirm app;

        /* null for today's version */
        ReleasedVersion release;

        User(String name) {
            this.name = name;
        }
    }

    private final Path directory;
    private final SplittableRandom random;
    private final FirmLedger ledger = new FirmLedger();
    private final List<String> steps = new ArrayList<>();
    private final User office = new User("office");
    private final List<User> devices = List.of(new User("ann"), new User("bob"), new User("cy"));
    private final List<User> users = new ArrayList<>(List.of(office));
    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private int port;
    private boolean expiresDrafts;
    private boolean takesOver;
    private boolean checksReleases;
    private boolean beganOnRelease;

    private FirmStory(Path directory, long seed) {
        this.directory = directory;
        random = new SplittableRandom(seed);
        users.addAll(devices);
    }

    /** Starts all programs on a release, or on today's classes for null, and runs a script. A failure has the seed and the steps. */
    static void run(Path directory, long seed, ReleasedVersion release, Consumer<FirmStory> script) {
        FirmStory story = new FirmStory(directory, seed);
        story.beganOnRelease = release != null;
        try {
            story.users.forEach(user -> story.start(user, release));
            story.office.app.serveGuest("guest/1");
            script.accept(story);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure + ", after\n" + String.join("\n", story.steps), failure);
        } finally {
            story.users.stream().filter(user -> user.app != null).forEach(user -> user.app.close());
        }
    }

    /** Demands of released programs all that is demanded of today's. Otherwise their users avoid the known faults. */
    void checkReleases() {
        checksReleases = true;
    }

    private boolean isChecked(User user) {
        return user.release == null || checksReleases;
    }

    private void step(User user, String what) {
        now = now.plusSeconds(1);
        steps.add(user.name + " " + what);
    }

    private void start(User user, ReleasedVersion release) {
        step(user, "starts on " + (release == null ? "today's classes" : release));
        if (user.app != null) {
            user.app.close();
        }
        user.release = release;
        user.app = release == null ? new FirmProgram() : release.start(AnyFirm.class, FirmProgram.class);
        Path file = directory.resolve(user.name + ".db");
        if (user == office) {
            port = user.app.startOffice(file, () -> now, expiresDrafts, takesOver);
        } else {
            user.app.startDevice(user.name, file, () -> now);
        }
    }

    /** Makes a number of random steps. */
    void work(int count) {
        for (int index = 0; index < count; index++) {
            User user = pick(users);
            int choice = random.nextInt(100);
            if (choice < 2) {
                start(user, user.release);
            } else if (choice < 22) {
                sync(pick(devices));
            } else {
                change(user, true);
            }
            check(user);
        }
    }

    /** Upgrades the office while all devices have unsent work, and then one device after the other. */
    void upgrade() {
        syncAll();
        for (int index = 0; index < 24; index++) {
            change(users.get(index % users.size()), false);
        }
        takesOver = office.release == ReleasedVersion.V0_5_0; // the upgrade steps ask for this
        for (User user : users) {
            start(user, null);
            check(user);
            work(10);
        }
    }

    /** Closes the firm until all carts have expired. The office returns with a second time to live. */
    void takeHoliday() {
        syncAll();
        users.forEach(user -> user.app.close());
        now = now.plus(Duration.ofDays(AnyFirm.CART_DAYS + 10));
        expiresDrafts = true;
        users.forEach(user -> start(user, user.release));
        ledger.names().stream()
                .filter(name -> name.startsWith("cart/"))
                .forEach(name -> ledger.delete(office.known, name));
        syncAll();
        try (Spaces withoutExpiry = Spaces.builder("observer")
                .store(JdbcStore.file(directory.resolve("office.db")))
                .replicas(replica -> replica.time(() -> now))
                .open()) {
            Waiting.until("the expiry of the guest's cart", () -> {
                withoutExpiry.space("guest/1").refresh();
                return withoutExpiry.space("guest/1").names("", "", 1).isEmpty();
            });
        }
    }

    /** Gives every user all changes. Where the ledger allows two results, they have to show the same one. */
    void syncAll() {
        devices.forEach(this::sync);
        devices.stream().filter(device -> !device.known.equals(office.known)).forEach(this::sync);
        devices.stream()
                .filter(this::isChecked)
                .forEach(device -> assertEquals(office.app.listed(), device.app.listed()));
    }

    private void sync(User device) {
        step(device, "synchronises");
        assertEquals(List.of(), device.app.sync(port), "valid work is not stored");
        office.known.or(device.known);
        device.known.or(office.known);
        check(office);
        check(device);
    }

    private void check(User user) {
        if (!isChecked(user)) {
            return;
        }
        Set<String> found = new TreeSet<>();
        for (String name : ledger.names()) {
            Map<String, Object> shown = user.app.find(name);
            List<Map<String, Object>> allowed = ledger.allowed(user.known, name);
            assertTrue(
                    allowed.contains(shown), user.name + " finds " + name + " as " + shown + " instead of " + allowed);
            assertEquals(shown != null, user.app.exists(name), "whether " + name + " exists for " + user.name);
            if (shown != null) {
                found.add(name);
            }
        }
        assertEquals(found, user.app.listed(), "the list of " + user.name);
    }

    /* A released office refuses some concurrent changes of a job, so these are made only if it will not get them. */
    private void change(User user, boolean reachesThisOffice) {
        List<String> open = ledger.names().stream()
                .filter(name -> ledger.isWhole(user.known, name) && user.app.find(name) != null)
                .filter(name -> isChecked(office)
                        || !reachesThisOffice
                        || name.startsWith("cart/")
                        || ledger.isUpToDate(user.known, name))
                .toList();
        if (open.isEmpty() || (open.size() < OPEN_RECORDS && random.nextInt(4) == 0)) {
            create(user);
            return;
        }
        String name = pick(open);
        if (random.nextInt(8) == 0) {
            step(user, "deletes " + name);
            user.app.delete(name);
            ledger.delete(user.known, name);
        } else {
            edit(user, name);
        }
    }

    private void create(User user) {
        Map<String, Object> fields = new TreeMap<>();
        boolean isJob = random.nextInt(5) < 3;
        fields.putAll(
                isJob ? Map.of("customer", "Kim", "priority", 3, "status", 1, "from", 9, "to", 10) : Map.of("eggs", 6));
        if (random.nextInt(3) == 0) {
            fields.put(isJob ? "note" : "coupon", "welcome");
        }
        String name = (isJob ? "job/" : "cart/") + steps.size();
        step(user, "creates " + name + " " + fields);
        if (random.nextBoolean()) {
            user.app.create(name, fields);
        } else {
            user.app.update(name, fields);
        }
        ledger.edit(user.known, name, fields, false);
    }

    private void edit(User user, String name) {
        Map<String, Object> shown = ledger.fields(user.known, name);
        Map<String, Object> changes = new TreeMap<>(
                name.startsWith("job/")
                        ? changesOfJob(name, shown)
                        : Map.of(pick(List.of("eggs", "tea")), random.nextInt(1, 7)));
        /* Release 0.6.0 stores an edit of a map as 0.5.0 does, and the upgrade steps say that such data is shown. */
        boolean isStoredAsIn050 = user.release == ReleasedVersion.V0_5_0
                || (user.release == ReleasedVersion.V0_6_0 && name.startsWith("cart/"));
        boolean mayLeaveHalf = isStoredAsIn050 || (changes.containsKey("note") && !shown.containsKey("note"));
        /* JSON does not say that a new field is a counter. */
        boolean suitsJson =
                changes.keySet().stream().filter(AnyFirm.COUNTED::contains).allMatch(shown::containsKey);
        switch (random.nextInt(suitsJson ? 0 : 1, 4)) {
            case 0 -> {
                step(user, "writes JSON to " + name + " " + changes);
                user.app.updateAsJson(name, changes);
                mayLeaveHalf = true;
            }
            case 1 -> {
                step(user, "opens a form for " + name);
                Runnable save = user.app.fillForm(name, changes);
                if (isChecked(user)) {
                    sync(user == office ? pick(devices) : user);
                }
                step(user, "saves the form with " + changes);
                save.run();
            }
            default -> {
                step(user, "updates " + name + " " + changes);
                user.app.update(name, changes);
            }
        }
        ledger.edit(user.known, name, changes, mayLeaveHalf && beganOnRelease);
    }

    /* A status or a time is higher than all earlier ones of any user. So every merge is valid, although older writes lose. */
    private Map<String, Object> changesOfJob(String name, Map<String, Object> shown) {
        int end = ledger.highest(name, "to");
        int minutes = random.nextInt(1, 60);
        return switch (random.nextInt(7)) {
            case 0, 1 -> Map.of("status", ledger.highest(name, "status") + 1, "minutes", minutes);
            case 2 -> Map.of("to", end + 1, "minutes", minutes);
            case 3 -> Map.of("from", end + 2, "to", end + 3);
            case 4 -> Map.of("priority", (int) shown.get("priority") % 5 + 1);
            case 5 -> Map.of("note", shown.containsKey("note") && random.nextBoolean() ? "" : "note " + steps.size());
            default -> Map.of("minutes", minutes);
        };
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
