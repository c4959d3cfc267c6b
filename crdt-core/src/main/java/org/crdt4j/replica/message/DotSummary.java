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
 * A set of dots in a few cells, from which whoever has nearly the same set finds out what is different. So its size depends on the
 * difference, however many dots there are.
 *
 * <p>An invertible Bloom lookup table, see Eppstein, Goodrich, Uyeda, Varghese, "What's the difference? Efficient set reconciliation without
 * prior context", 2011.
 */
public final class DotSummary {

    /* Each dot is added, by exclusive or, to one cell of each quarter. What both sets have cancels out when one summary is taken from
     * the other. A cell with one dot left shows it, for its check fits; taken out of its other cells, it leaves others alone there. */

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
     * A row with a summary in place of the dots that it leaves out, if a list of them had many runs, as after many removals.
     *
     * @param row lists them
     * @param peerSaw the version for which the row was made
     * @param listedRuns how many runs are listed
     * @param dots gives the live dots of the object
     */
    public static Message.Row shorten(
            Message.Row row, VersionVector peerSaw, int listedRuns, Consumer<DotConsumer> dots) {
        int[] runs = {0};
        row.leftOut().forEachInterval((origin, low, high) -> runs[0]++);
        if (runs[0] <= listedRuns) {
            return row;
        }
        /* How much differs is not known here; as a rule it is no more than what the peer lacks. A run takes 3 bytes or so, a cell 9. */
        long[] lacking = {LEAST_CELLS};
        row.clock().forEach((origin, event) -> lacking[0] += 2 * Math.max(0, event - peerSaw.get(origin)));
        int cells = (int) Math.min(lacking[0], Math.max(1, runs[0] / 8));
        return row.listing(CausalContext.empty()).with(of(cells, peerSaw.meet(row.clock()), dots));
    }

    /**
     * A row with the dots listed that a summary stands for: all that the peer has seen, but for those that differ from what is here.
     *
     * @param row has a summary
     * @param seen the version for which the row was made
     * @param dots gives the live dots of the object here
     * @return the row; null if there is too much difference
     */
    public static Message.@Nullable Row resolve(Message.Row row, VersionVector seen, Consumer<DotConsumer> dots) {
        DotSummary summary = row.summary();
        VersionVector common = seen.meet(row.clock());
        CausalContext difference = summary == null ? null : summary.difference(common, dots);
        return difference == null ? null : row.listing(CausalContext.of(common).minus(difference));
    }

    /**
     * A summary of some dots, as far as a version covers them.
     *
     * @param cells about how many cells; three of four dots that differ can be told with one
     * @param seen the version
     * @param dots gives the dots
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

    /* there are few; the object that stood for a replica last will do so again */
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
     * What only one of two sets has.
     *
     * @param seen the version that was summarised
     * @param dots gives the other set
     * @return the dots that differ; null if they are too many to be told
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

    /* Each dot that is taken out may leave another one alone. What a damaged summary shows never ends, so there is a limit. */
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
