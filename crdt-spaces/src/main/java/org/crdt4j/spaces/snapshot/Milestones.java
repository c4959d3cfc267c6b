// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Stability;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The versions that the log of a space had at a few times, by the clock of the store. They say what can be compacted: processes do not tell
 * each other what they have read, but one that is running has read what is minutes old. Not thread-safe.
 *
 * <p>They are kept in a mark: the line {@code 1}, then a line with the milliseconds and the version for each, oldest first.
 */
public final class Milestones {

    private static final String MARK = "compaction";
    private static final String CLIENTS = "clients";
    private static final String FORMAT = "1";

    /** A process that is further behind is left out. Only what cannot harm its changes is dropped after this time. */
    private static final long ACTIVE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** No process is cut off for longer and still stores changes. A replica waits as long for a retired one. */
    private static final long ALL_MILLIS = Duration.ofDays(7).toMillis();

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private record Milestone(long millis, VersionVector version) {}

    private final Store store;
    private final String space;
    private final byte @Nullable [] stored;
    private final List<Milestone> known;
    private final long newest;
    private final boolean hasClients;

    /** Reads them. Call it before the log is read, so that none is ahead of that. */
    Milestones(Store store, String space) {
        this.store = store;
        this.space = space;
        stored = store.mark(space, MARK);
        known = stored == null ? List.of() : parse(new String(stored, StandardCharsets.US_ASCII));
        newest = known.isEmpty() ? 0 : known.get(known.size() - 1).millis;
        hasClients = !known.isEmpty() && store.mark(space, CLIENTS) != null;
    }

    /** Records that a client has a space. It may be offline for any time, so nothing counts as seen by all from now on. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    public static void noteClients(Store store, String space, int generation) {
        if (store.mark(space, CLIENTS) == null) {
            store.mark(space, generation, CLIENTS, null, Map.of(CLIENTS, new byte[] {1}));
        }
    }

    /* What cannot be read only puts compaction off. */
    private static List<Milestone> parse(String text) {
        List<String> lines = text.lines().toList();
        List<Milestone> parsed = new ArrayList<>();
        try {
            for (int index = 1; index < lines.size() && lines.get(0).equals(FORMAT); index++) {
                String[] parts = lines.get(index).split(" ", 2);
                parsed.add(new Milestone(Long.parseLong(parts[0]), VersionVector.parse(parts[parts.length - 1])));
            }
            return parsed;
        } catch (NumberFormatException | CorruptDataException unreadable) {
            return List.of();
        }
    }

    /** Returns what is stable for a replica that has a whole log. Any identity may be that of a process which is cut off. */
    Stability stability(LogRead whole) {
        long time = Math.max(newest, whole.lastMillis);
        VersionVector seenByAll = hasClients ? VersionVector.empty() : before(time - ALL_MILLIS);
        return Stability.of(seenByAll, before(time - ACTIVE_MILLIS), identity -> true)
                .ofCurrentReplicas();
    }

    private VersionVector before(long millis) {
        VersionVector version = VersionVector.empty();
        for (Milestone each : known) {
            version = each.millis <= millis ? each.version : version;
        }
        return version;
    }

    /** Records the version of a whole log, unless the last one is recent. If another process does that at the same time, one of them counts. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    void add(LogRead whole, VersionVector version) {
        long time = whole.lastMillis;
        if (time - newest < ACTIVE_MILLIS) {
            return;
        }
        List<Milestone> kept = new ArrayList<>();
        for (int index = 0; index < known.size(); index++) {
            Milestone each = known.get(index);
            if (each.millis <= time - ALL_MILLIS) {
                kept.clear();
            }
            boolean isLast = index == known.size() - 1;
            if (kept.isEmpty() || isLast || each.millis - kept.get(kept.size() - 1).millis >= DAY_MILLIS) {
                kept.add(each);
            }
        }
        kept.add(new Milestone(time, version));
        String text = kept.stream()
                .map(each -> each.millis + " " + each.version.toText())
                .collect(Collectors.joining("\n", FORMAT + "\n", ""));
        store.mark(
                space, whole.head.generation(), MARK, stored, Map.of(MARK, text.getBytes(StandardCharsets.US_ASCII)));
    }
}
