// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.SplitMix;
import org.jspecify.annotations.Nullable;

/**
 * A compact summary of a set of dots, from which a replica with nearly the same set computes the difference. Its size depends on the
 * difference, not on the number of dots.
 *
 * <p>An invertible Bloom lookup table, see Eppstein, Goodrich, Uyeda, Varghese, "What's the difference? Efficient set reconciliation without
 * prior context", 2011.
 */
public final class DotSummary {

    /* Each dot is added by exclusive or to one cell in each quarter. Dots in both sets cancel out when the summaries are subtracted. A
     * cell with one remaining dot is recognised by its checksum; removing that dot from its other cells can leave further cells with one
     * dot. */

    private static final int PARTS = 4;
    private static final int MAX_CELLS = 1 << 16;
    private static final int LEAST_CELLS = 64;

    static final WireFormat<DotSummary> FORMAT = new WireFormat<>() {
        @Override
        public void write(DotSummary summary, WireOutput out) {
            out.writeSize(summary.checks.length);
            for (int cell = 0; cell < summary.checks.length; cell++) {
                out.writeCount(summary.origins[cell]);
                out.writeCount(summary.counters[cell]);
                out.writeCount(Integer.toUnsignedLong(summary.checks[cell]));
            }
        }

        @Override
        public DotSummary read(WireInput in) {
            int cells = in.readSize();
            if (cells == 0 || cells % PARTS != 0 || cells > MAX_CELLS) {
                throw WireInput.corrupt("a summary of " + cells + " cells");
            }
            DotSummary summary = new DotSummary(cells);
            for (int cell = 0; cell < cells; cell++) {
                summary.origins[cell] = MessageFormat.readInt(in);
                summary.counters[cell] = in.readCount();
                summary.checks[cell] = (int) in.readCount();
            }
            return summary;
        }
    };

    private final int[] origins;
    private final long[] counters;
    private final int[] checks;

    private DotSummary(int cells) {
        origins = new int[cells];
        counters = new long[cells];
        checks = new int[cells];
    }

    /**
     * Replaces the list of dots that a row leaves out with a summary if the list has many runs, as it does after many removals.
     *
     * @param row lists them
     * @param peerSaw the version for which the row was made
     * @param listedRuns the maximum number of runs to list
     * @param dots supplies the live dots of the object
     */
    public static Message.Row shorten(
            Message.Row row, VersionVector peerSaw, int listedRuns, Consumer<DotConsumer> dots) {
        int[] runs = {0};
        row.leftOut().forEachInterval((origin, low, high) -> runs[0]++);
        if (runs[0] <= listedRuns) {
            return row;
        }
        /* The size of the difference is unknown, but usually at most what the peer lacks. A run takes about 3 bytes, a cell 9. */
        long[] lacking = {LEAST_CELLS};
        row.clock().forEach((origin, event) -> lacking[0] += 2 * Math.max(0, event - peerSaw.get(origin)));
        int cells = (int) Math.min(lacking[0], Math.max(1, runs[0] / 8));
        return row.listing(CausalContext.empty()).with(of(cells, peerSaw.meet(row.clock()), dots));
    }

    /**
     * Replaces the summary of a row with the dots that it stands for: all dots that the peer has seen, except those that differ.
     *
     * @param row a row with a summary
     * @param seen the version for which the row was made
     * @param dots supplies the live dots of the local object
     * @return the row; null if the difference is too large
     */
    public static Message.@Nullable Row resolve(Message.Row row, VersionVector seen, Consumer<DotConsumer> dots) {
        DotSummary summary = row.summary();
        VersionVector common = seen.meet(row.clock());
        CausalContext difference = summary == null ? null : summary.difference(common, dots);
        return difference == null ? null : row.listing(CausalContext.of(common).minus(difference));
    }

    /**
     * Summarises the dots that a version covers.
     *
     * @param cells the approximate number of cells; four cells can resolve about three differing dots
     * @param seen the version
     * @param dots supplies the dots
     */
    public static DotSummary of(int cells, VersionVector seen, Consumer<DotConsumer> dots) {
        DotSummary summary = new DotSummary(Math.min(MAX_CELLS, (cells + PARTS - 1) / PARTS * PARTS));
        ReplicaId[] known = seen.origins().toArray(new ReplicaId[0]);
        long[] last = Arrays.stream(known).mapToLong(seen::get).toArray();
        dots.accept((origin, counter) -> {
            int index = indexOf(known, origin);
            if (index >= 0 && counter <= last[index]) {
                summary.toggle(index, counter);
            }
        });
        return summary;
    }

    /* there are few replicas, and each is usually represented by the same instance */
    private static int indexOf(ReplicaId[] known, ReplicaId origin) {
        for (int index = 0; index < known.length; index++) {
            if (known[index] == origin) {
                return index;
            }
        }
        for (int index = 0; index < known.length; index++) {
            if (known[index].equals(origin)) {
                known[index] = origin;
                return index;
            }
        }
        return -1;
    }

    private void toggle(int origin, long counter) {
        long hash = SplitMix.next(counter + SplitMix.next(origin));
        int check = (int) SplitMix.next(hash);
        int part = checks.length / PARTS;
        for (int index = 0; index < PARTS; index++) {
            int cell = index * part + (int) (((hash >>> (16 * index) & 0xFFFF) * part) >>> 16);
            origins[cell] ^= origin;
            counters[cell] ^= counter;
            checks[cell] ^= check;
        }
    }

    private boolean isAlone(int cell, int knownOrigins) {
        return origins[cell] < knownOrigins
                && counters[cell] > 0
                && checks[cell] == (int) SplitMix.next(SplitMix.next(counters[cell] + SplitMix.next(origins[cell])));
    }

    /**
     * Returns the dots that are in only one of two sets.
     *
     * @param seen the version that was summarised
     * @param dots supplies the other set
     * @return the dots that differ; null if there are too many to resolve
     */
    @Nullable
    public CausalContext difference(VersionVector seen, Consumer<DotConsumer> dots) {
        DotSummary rest = of(checks.length, seen, dots);
        for (int cell = 0; cell < checks.length; cell++) {
            rest.origins[cell] ^= origins[cell];
            rest.counters[cell] ^= counters[cell];
            rest.checks[cell] ^= checks[cell];
        }
        return rest.takeApart(seen.origins());
    }

    /* Removing a dot may isolate another. A corrupt summary could do so forever, so the steps are limited. */
    private @Nullable CausalContext takeApart(List<ReplicaId> known) {
        MutableCausalContext found = new MutableCausalContext();
        int left = checks.length;
        boolean isGoingOn = true;
        while (isGoingOn && left > 0) {
            isGoingOn = false;
            for (int cell = 0; cell < checks.length; cell++) {
                if (isAlone(cell, known.size())) {
                    found.add(known.get(origins[cell]), counters[cell]);
                    toggle(origins[cell], counters[cell]);
                    isGoingOn = true;
                    left--;
                }
            }
        }
        return isEmpty() ? found.snapshot() : null;
    }

    @Override
    public String toString() {
        return Arrays.toString(origins) + Arrays.toString(counters) + Arrays.toString(checks);
    }

    private boolean isEmpty() {
        for (int cell = 0; cell < checks.length; cell++) {
            if (origins[cell] != 0 || counters[cell] != 0 || checks[cell] != 0) {
                return false;
            }
        }
        return true;
    }
}
