// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.deletion;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.crdt4j.yjs.wire.StateVectors;

/**
 * The state vectors that the deleted documents of one name had. Immutable.
 *
 * <p>A document is added just before its deletion, which may still fail. So its entry counts only for later generations.
 */
public final class DeletionRecord {

    public static final DeletionRecord EMPTY = new DeletionRecord(new TreeMap<>());

    /** The most deletions and clients in a record, counted together. */
    static final int MAX_ENTRIES = 20_000;

    /** The client ID for a template that every page applies by itself. Having its edits does not show that a page has had a document. */
    static final long TEMPLATE_CLIENT = 0;

    private static final Logger LOGGER = System.getLogger("org.crdt4j.yjs");

    private static final int FORMAT = 1;
    private static final int WITH_SPACE = 1;
    private static final int PARTIAL = 2;

    /** Tells the documents of one name apart, by how often their space and then the document within that space were deleted. */
    public record Generation(int ofSpace, long ofDocument) implements Comparable<Generation> {

        static final Generation FIRST = new Generation(0, 0);

        private static final Comparator<Generation> ORDER =
                Comparator.comparingInt(Generation::ofSpace).thenComparingLong(Generation::ofDocument);

        @Override
        public int compareTo(Generation other) {
            return ORDER.compare(this, other);
        }
    }

    private record Deletion(int flags, Map<Long, Integer> clocks) {

        boolean has(int flag) {
            return (flags & flag) != 0;
        }

        Deletion merge(Deletion other) {
            Map<Long, Integer> both = new HashMap<>(clocks);
            other.clocks.forEach((client, clock) -> both.merge(client, clock, Math::max));
            return new Deletion(flags | other.flags, both);
        }

        /* The clients that have written most are the likeliest to be in a copy. */
        Deletion limitedTo(int clients) {
            Map<Long, Integer> kept = new HashMap<>();
            clocks.entrySet().stream()
                    .sorted(Map.Entry.<Long, Integer>comparingByValue().reversed())
                    .limit(clients)
                    .forEach(entry -> kept.put(entry.getKey(), entry.getValue()));
            return new Deletion(flags | PARTIAL, kept);
        }
    }

    private final NavigableMap<Generation, Deletion> deletions;

    private DeletionRecord(NavigableMap<Generation, Deletion> deletions) {
        this.deletions = deletions;
    }

    /** Returns the record of a document that is about to be deleted, alone or with its space. */
    public static DeletionRecord of(Generation generation, byte[] stateVector, boolean isWithSpace) {
        Map<Long, Integer> clocks = StateVectors.clocksOf(stateVector);
        clocks.remove(TEMPLATE_CLIENT);
        return bounded(new TreeMap<>(Map.of(generation, new Deletion(isWithSpace ? WITH_SPACE : 0, clocks))));
    }

    /** Returns what both records have. If that is too much, the oldest deletions are left out. */
    public DeletionRecord merge(DeletionRecord other) {
        NavigableMap<Generation, Deletion> both = new TreeMap<>(deletions);
        other.deletions.forEach((generation, deletion) -> both.merge(generation, deletion, Deletion::merge));
        return bounded(both);
    }

    private static DeletionRecord bounded(NavigableMap<Generation, Deletion> deletions) {
        int entries = deletions.values().stream()
                .mapToInt(each -> 1 + each.clocks.size())
                .sum();
        while (entries > MAX_ENTRIES && deletions.size() > 1) {
            entries -= 1
                    + Objects.requireNonNull(deletions.pollFirstEntry())
                            .getValue()
                            .clocks
                            .size();
        }
        if (entries > MAX_ENTRIES) {
            deletions.replaceAll((generation, only) -> only.limitedTo(MAX_ENTRIES - 1));
        }
        return new DeletionRecord(deletions);
    }

    /** Returns the deletions that a space has among its objects as those of one generation of that space. */
    public DeletionRecord inSpace(int generationOfSpace) {
        NavigableMap<Generation, Deletion> moved = new TreeMap<>();
        deletions.forEach((generation, deletion) ->
                moved.put(new Generation(generationOfSpace, generation.ofDocument), deletion));
        return new DeletionRecord(moved);
    }

    /** Returns whether this has any document before a generation. */
    public boolean hasDeletionBefore(Generation present) {
        return !deletions.headMap(present).isEmpty();
    }

    /** Returns the highest clock of each client in the documents before a generation. */
    public Map<Long, Integer> clocksBefore(Generation present) {
        Map<Long, Integer> clocks = new HashMap<>();
        for (Deletion deletion : deletions.headMap(present).values()) {
            deletion.clocks.forEach((client, clock) -> clocks.merge(client, clock, Math::max));
        }
        return clocks;
    }

    /** Returns whether this has all clients of all documents before a generation. */
    public boolean isCompleteBefore(Generation present) {
        Generation next = Generation.FIRST;
        while (next.compareTo(present) < 0) {
            Deletion deletion = deletions.get(next);
            if (deletion == null || deletion.has(PARTIAL)) {
                return false;
            }
            Generation inSameSpace = new Generation(next.ofSpace, next.ofDocument + 1);
            boolean isLastOfSpace =
                    next.ofSpace < present.ofSpace && deletion.has(WITH_SPACE) && !deletions.containsKey(inSameSpace);
            next = isLastOfSpace ? new Generation(next.ofSpace + 1, 0) : inSameSpace;
        }
        return true;
    }

    public byte[] encode() {
        ByteOutput out = new ByteOutput().octet(FORMAT).number(deletions.size());
        deletions.forEach((generation, deletion) -> {
            out.number(generation.ofSpace).number(generation.ofDocument);
            out.octet(deletion.flags).number(deletion.clocks.size());
            new TreeMap<>(deletion.clocks)
                    .forEach((client, clock) -> out.number(client).number(clock));
        });
        return out.toBytes();
    }

    /** Decodes the stored record of a name. A damaged one is logged, and counts as none. */
    public static DeletionRecord decodeOrIgnore(String name, Supplier<byte[]> bytes) {
        try {
            return decode(bytes.get());
        } catch (CorruptDataException | IllegalArgumentException damaged) {
            LOGGER.log(
                    Level.WARNING,
                    () -> "the record of the deletions of '" + name + "' is ignored, and forgetDeletions removes it: "
                            + damaged.getMessage());
            return EMPTY;
        }
    }

    /**
     * Decodes a record.
     *
     * @throws CorruptDataException if it is damaged or has another format
     */
    static DeletionRecord decode(byte[] bytes) {
        ByteInput in = new ByteInput(bytes);
        int format = in.octet();
        if (format != FORMAT) {
            throw ByteInput.corrupt("a record of deletions in the unknown format " + format);
        }
        NavigableMap<Generation, Deletion> deletions = new TreeMap<>();
        for (int left = in.size(); left > 0; left--) {
            Generation generation = new Generation(in.count(), in.number());
            int flags = in.octet();
            Map<Long, Integer> clocks = new HashMap<>();
            for (int clients = in.size(); clients > 0; clients--) {
                clocks.put(in.number(), in.count());
            }
            deletions.put(generation, new Deletion(flags, clocks));
        }
        if (in.hasMore()) {
            throw ByteInput.corrupt("bytes after a record of deletions");
        }
        return bounded(deletions);
    }
}
