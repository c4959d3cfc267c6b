// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.crdt4j.platform.Hex;
import org.crdt4j.spaces.store.Store;

/**
 * The marks that say when a space has to be visited because its data may expire. Thread-safe.
 *
 * <p>The name of a mark is {@code due/STAMP/MILLIS}, so the marks that are due are one range of the store's index. The stamp stands for the
 * settings that delete data, so a process visits only the spaces that were written with its own settings.
 * The value has the time of writing, the pause after a failed
 * visit, and a random number. So a visit can delete the marks that it has read, and keep those that were written again meanwhile.
 */
public final class DeadlineMarks {

    /** A mark that is due within this time may be deleted before a commit that begins now has ended, given that clocks differ. */
    public static final long SOON_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private static final int VALUE_BYTES = 3 * Long.BYTES;
    private static final int PAGE = 500;
    private static final int STEPS_IN_A_TIME_TO_LIVE = 64;
    private static final long SHORTEST_STEP_MILLIS = 250;

    /**
     * A mark with its meaning.
     *
     * @param pauseMillis for how long a failed visit has put the space off; 0 if none has failed
     */
    public record Deadline(Store.Mark mark, long dueMillis, long writtenMillis, long pauseMillis) {}

    /** The stamp of the commits that have stored their deadlines by these times to live. It has 24 bits, and is not 0. */
    public final int stamp;

    /** Whether any objects have a time to live. Entries of expiring maps expire without one. */
    public final boolean hasTimesToLive;

    private final Clock clock;
    private final List<String> takenOverPrefixes;
    private final String prefix;
    private final String nameOfLastChange;
    private final long stepMillis;

    /** Creates the marks for the wall clock of the replicas and their settings. */
    public DeadlineMarks(
            Clock clock, Map<String, Duration> timesToLive, long forgetAfterMillis, List<String> takenOverPrefixes) {
        this.clock = clock;
        this.takenOverPrefixes = takenOverPrefixes;
        hasTimesToLive = !timesToLive.isEmpty();
        stamp = stampOf(timesToLive, forgetAfterMillis);
        prefix = String.format(Locale.ROOT, "due/%06x/", stamp);
        nameOfLastChange = String.format(Locale.ROOT, "changed/%06x", stamp);
        long shortest = timesToLive.values().stream()
                .mapToLong(Duration::toMillis)
                .min()
                .orElse(0);
        stepMillis = Math.max(SHORTEST_STEP_MILLIS, shortest / STEPS_IN_A_TIME_TO_LIVE);
    }

    /* Release 0.5.0 has put its stamp on the spaces of other services too. So settings that delete data have another stamp than they had there. */
    private static int stampOf(Map<String, Duration> timesToLive, long forgetAfterMillis) {
        StringBuilder rules = new StringBuilder();
        new TreeMap<>(timesToLive)
                .forEach((name, time) -> rules.append(time.toMillis() + " " + name.length() + " " + name));
        return hashOf(timesToLive.isEmpty() && forgetAfterMillis == 0 ? "" : forgetAfterMillis + ";" + rules);
    }

    private static int hashOf(String settings) {
        long hash = UUID.nameUUIDFromBytes(settings.getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        return (int) Math.max(1, Store.Head.stamped(0, (int) hash));
    }

    /** Returns whether the application has named a space as its own in {@code takeOverExpiry}. */
    public boolean isTakenOver(String space) {
        return takenOverPrefixes.stream().anyMatch(space::startsWith);
    }

    /** Returns the present time. The clock may be code of the application, so the writer must not call this. */
    public long now() {
        return clock.millis();
    }

    public String name(long dueMillis) {
        return prefix + Hex.of(Math.max(0, dueMillis));
    }

    public static byte[] value(long writtenMillis, long pauseMillis) {
        return ByteBuffer.allocate(VALUE_BYTES)
                .putLong(writtenMillis)
                .putLong(pauseMillis)
                .putLong(ThreadLocalRandom.current().nextLong())
                .array();
    }

    /** Stores a mark outside a commit, unless the space was deleted or has that mark already. */
    public void add(Store store, String space, int generation, long dueMillis) {
        String name = name(dueMillis);
        boolean unused = store.mark(space, generation, name, null, Collections.singletonMap(name, value(now(), 0)));
    }

    /**
     * Adds a time that is later than a commit to its marks, unless an earlier commit has stored that time. The time is a whole step later
     * than it has to be, because a slow commit of another process may overwrite it with that of the step before.
     *
     * @return the time that the store has after this commit
     */
    public long addLastChange(Map<String, byte[]> ofCommit, long nowMillis, long storedMillis) {
        long millis = (Math.floorDiv(nowMillis, stepMillis) + 2) * stepMillis;
        if (hasTimesToLive && millis > storedMillis) {
            ofCommit.put(
                    nameOfLastChange,
                    ByteBuffer.allocate(Long.BYTES).putLong(millis).array());
            return millis;
        }
        return storedMillis;
    }

    /**
     * Returns a time by which all changes of a read were made, if the writer of the last one has stored it. The time of the store could not
     * replace that, since objects would expire early if its clock is behind. But it covers a writer that had not seen any expiring data.
     */
    public OptionalLong lastChange(Store store, String space, LogRead read) {
        byte[] value = read.changes > 0 && read.head.hasStamp(stamp) ? store.mark(space, nameOfLastChange) : null;
        return value == null || value.length < Long.BYTES
                ? OptionalLong.empty()
                : OptionalLong.of(
                        Math.max(read.lastMillis, ByteBuffer.wrap(value).getLong()));
    }

    /** Returns the spaces of the earliest marks that are due, once for each mark. */
    public List<String> dueSpaces(Store store, int limit) {
        return store.marksBetween(name(0), name(now()), limit).stream()
                .map(Store.Mark::space)
                .toList();
    }

    /** Returns the marks of a space, the earliest first. */
    public List<Deadline> read(Store store, String space) {
        List<Store.Mark> page = store.marks(space, prefix, "", PAGE);
        List<Store.Mark> all = new ArrayList<>(page);
        while (page.size() == PAGE) {
            page = store.marks(space, prefix, page.get(PAGE - 1).name(), PAGE);
            all.addAll(page);
        }
        return all.stream().map(this::parse).toList();
    }

    private Deadline parse(Store.Mark mark) {
        ByteBuffer value =
                mark.value().length < VALUE_BYTES ? ByteBuffer.allocate(VALUE_BYTES) : ByteBuffer.wrap(mark.value());
        return new Deadline(
                mark, Long.parseLong(mark.name().substring(prefix.length()), 16), value.getLong(), value.getLong());
    }
}
