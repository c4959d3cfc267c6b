// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.crdt4j.platform.Hex;
import org.crdt4j.spaces.store.Store;

/**
 * The marks that say when a space has to be visited because its data may expire. Thread-safe.
 *
 * <p>The name of a mark is {@code due/STAMP/MILLIS}, so the marks that are due are one range of the store's index. The stamp stands for the
 * {@link ExpirySettings} of the writer. The value has the time of writing, the pause after a failed
 * visit, and a random number. So a visit can delete the marks that it has read, and keep those that were written again meanwhile.
 */
public final class DeadlineMarks {

    /** A mark that is due within this time may be deleted before a commit that begins now has ended, given that clocks differ. */
    public static final long SOON_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private static final String PREFIX = "due/";
    private static final int LAST_STAMP = 0xFF_FFFF;
    private static final int VALUE_BYTES = 3 * Long.BYTES;
    private static final int PAGE = 500;
    private static final int STEPS_IN_A_TIME_TO_LIVE = 64;
    private static final long SHORTEST_STEP_MILLIS = 250;

    /**
     * A mark with its meaning.
     *
     * @param pauseMillis for how long a failed visit has put the space off; 0 if none has failed
     */
    public record Deadline(Store.Mark mark, int stamp, long dueMillis, long writtenMillis, long pauseMillis) {}

    public final ExpirySettings settings;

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
    public DeadlineMarks(Clock clock, ExpirySettings settings, List<String> takenOverPrefixes) {
        this.clock = clock;
        this.settings = settings;
        this.takenOverPrefixes = takenOverPrefixes;
        hasTimesToLive = settings.hasTimesToLive();
        stamp = settings.stamp();
        prefix = prefixOf(stamp);
        nameOfLastChange = String.format(Locale.ROOT, "changed/%06x", stamp);
        long shortest = hasTimesToLive ? Collections.min(settings.times().values()) : 0;
        stepMillis = Math.max(SHORTEST_STEP_MILLIS, shortest / STEPS_IN_A_TIME_TO_LIVE);
    }

    /** Returns the marks of other settings. */
    public DeadlineMarks under(ExpirySettings others) {
        return new DeadlineMarks(clock, others, takenOverPrefixes);
    }

    private static String prefixOf(int stamp) {
        return String.format(Locale.ROOT, "%s%06x/", PREFIX, stamp);
    }

    private static String nameOf(int stamp, long dueMillis) {
        return prefixOf(stamp) + Hex.of(Math.max(0, dueMillis));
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

    /** Returns the earliest marks of a stamp between two times, which are included. */
    public static List<Deadline> between(Store store, int stamp, long fromMillis, long toMillis, int limit) {
        return store.marksBetween(nameOf(stamp, fromMillis), nameOf(stamp, toMillis), limit).stream()
                .map(DeadlineMarks::parse)
                .toList();
    }

    /** Returns the earliest mark of each stamp in the store, with one query for each. */
    public static List<Deadline> earliestOfEachStamp(Store store) {
        List<Deadline> all = new ArrayList<>();
        int stamp = 0;
        while (stamp <= LAST_STAMP) {
            List<Store.Mark> next = store.marksBetween(nameOf(stamp, 0), nameOf(LAST_STAMP, Long.MAX_VALUE), 1);
            if (next.isEmpty()) {
                break;
            }
            Deadline earliest = parse(next.get(0));
            all.add(earliest);
            stamp = earliest.stamp + 1;
        }
        return all;
    }

    /** Returns the marks of a space, sorted by their stamps and then by their times. */
    public static List<Deadline> read(Store store, String space) {
        List<Store.Mark> page = store.marks(space, PREFIX, "", PAGE);
        List<Store.Mark> all = new ArrayList<>(page);
        while (page.size() == PAGE) {
            page = store.marks(space, PREFIX, page.get(PAGE - 1).name(), PAGE);
            all.addAll(page);
        }
        return all.stream().map(DeadlineMarks::parse).toList();
    }

    private static Deadline parse(Store.Mark mark) {
        ByteBuffer value =
                mark.value().length < VALUE_BYTES ? ByteBuffer.allocate(VALUE_BYTES) : ByteBuffer.wrap(mark.value());
        String[] name = mark.name().split("/", 3);
        return new Deadline(
                mark, Integer.parseInt(name[1], 16), Long.parseLong(name[2], 16), value.getLong(), value.getLong());
    }
}
