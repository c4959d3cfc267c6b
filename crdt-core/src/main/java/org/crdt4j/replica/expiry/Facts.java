// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.Inventory.Tally;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.RevivalLineage;
import org.crdt4j.causality.RevivalLineage.Fate;
import org.crdt4j.causality.RevivalLineage.Recount;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.store.InternalSet;

/** Converts a {@link RevivalLineage} to the texts in notes, and back. The format is described with the internal sets of the protocol. */
final class Facts {

    /* These keep a note far below the limit of a value, and bound the work that one text can cause. */
    private static final int PER_NOTE = 16;
    private static final int LONGEST_COPY = 1_024;

    private static final String SEEN = "V,";
    private static final Map<Fate, String> LETTERS =
            Map.of(Fate.EXPIRED, "E", Fate.REMOVED, "R", Fate.DROPPED, "D", Fate.CONCURRENT, "O");

    /* Dots of the author leave its replica ID out. It follows from their numbers and from the events of the note. */
    private final VersionVector events;
    private final List<ReplicaId> replicaIds;

    /** Creates the converter for a note with these {@link Note#events}. */
    Facts(VersionVector events) {
        this.events = events;
        replicaIds = events.origins().stream()
                .sorted(Comparator.comparingLong(events::get))
                .toList();
    }

    private ReplicaId authorOf(long number) {
        return replicaIds.stream()
                .filter(replicaId -> events.get(replicaId) >= number)
                .findFirst()
                .orElse(replicaIds.get(replicaIds.size() - 1));
    }

    /* The repair after a restore may have given a new replica ID to the later dots of a run of the author. */
    private Dot renamed(Dot dot) {
        return replicaIds.contains(dot.replica()) ? new Dot(authorOf(dot.counter()), dot.counter()) : dot;
    }

    /** Returns the facts as one text for each note; at least one. The number of texts does not depend on the numbers of the dots. */
    List<String> write(RevivalLineage lineage) {
        List<String> facts = new ArrayList<>();
        for (Fate fate : Fate.values()) {
            lineage.dots(fate)
                    .forEachInterval((origin, low, high) -> facts.add(join(
                            Objects.requireNonNull(LETTERS.get(fate)), text(new Dot(origin, low)), high - low + 1)));
        }
        writeCopies(List.copyOf(lineage.sources().entrySet()), facts);
        lineage.tallies().forEach(tally -> facts.add(join("T", text(tally))));
        lineage.afterResets().forEach(tally -> facts.add(join("L", text(tally))));
        lineage.recounts()
                .forEach(each ->
                        facts.add(join("A", text(each.source()), text(each.holder()), each.base(), each.mark())));
        List<String> texts = new ArrayList<>();
        for (int from = 0; from == 0 || from < facts.size(); from += PER_NOTE) {
            texts.add(String.join(" ", facts.subList(from, Math.min(facts.size(), from + PER_NOTE))));
        }
        return texts;
    }

    private void writeCopies(List<Map.Entry<Dot, Dot>> sources, List<String> facts) {
        for (int from = 0, length; from < sources.size(); from += length) {
            Dot copy = sources.get(from).getKey();
            Dot source = sources.get(from).getValue();
            length = 1;
            while (length < LONGEST_COPY
                    && from + length < sources.size()
                    && sources.get(from + length).equals(Map.entry(plus(copy, length), plus(source, length)))) {
                length++;
            }
            facts.add(join("C", text(source), text(copy), length));
        }
    }

    private String text(Dot dot) {
        return join(replicaIds.contains(dot.replica()) ? "" : dot.replica(), dot.counter());
    }

    private String text(Tally tally) {
        return join(text(tally.birth()), tally.from(), tally.fromTotal(), tally.to(), tally.toTotal());
    }

    private static String join(Object... parts) {
        return Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Adds to a text that its author had reached one of the {@link SeenVersions}. */
    static String withSeenVersion(String text, String hash) {
        return (text.isEmpty() ? "" : text + " ") + SEEN + hash;
    }

    /** Returns the hashes of the versions that a text refers to. */
    static Stream<String> seenVersions(String text) {
        return Stream.of(text.split(" ", -1))
                .filter(fact -> fact.startsWith(SEEN))
                .map(fact -> fact.substring(SEEN.length()));
    }

    static boolean hasCopies(String text) {
        return text.startsWith("C,") || text.contains(" C,");
    }

    /** Adds the facts of a text to a lineage. Ignores those that are malformed, or that a later release has added. */
    void read(String text, RevivalLineage lineage) {
        for (String fact : text.split(" ", -1)) {
            try {
                read(List.of(fact.split(",", -1)).iterator(), lineage);
            } catch (CorruptDataException
                    | IllegalArgumentException
                    | ArithmeticException
                    | NoSuchElementException malformed) {
                // every replica ignores the same facts, so they still agree
            }
        }
    }

    private void read(Iterator<String> parts, RevivalLineage lineage) {
        switch (parts.next()) {
            case "E" -> readRun(Fate.EXPIRED, parts, lineage);
            case "R" -> readRun(Fate.REMOVED, parts, lineage);
            case "D" -> readRun(Fate.DROPPED, parts, lineage);
            case "O" -> readRun(Fate.CONCURRENT, parts, lineage);
            case "L" -> lineage.addAfterReset(tally(parts));
            case "C" -> {
                Dot source = dot(parts);
                Dot copy = dot(parts);
                long length = Math.min(number(parts), LONGEST_COPY);
                for (int offset = 0; offset < length; offset++) {
                    lineage.addCopy(renamed(plus(source, offset)), renamed(plus(copy, offset)));
                }
            }
            case "T" -> lineage.add(tally(parts));
            case "A" -> lineage.add(new Recount(tally(parts), dot(parts), number(parts), number(parts)));
            default -> {}
        }
    }

    private void readRun(Fate fate, Iterator<String> parts, RevivalLineage lineage) {
        Dot first = dot(parts);
        long length = number(parts);
        long last = Math.addExact(first.counter(), length - 1);
        for (long low = first.counter(); low > 0 && low <= last; ) {
            ReplicaId origin = renamed(new Dot(first.replica(), low)).replica();
            long high = events.covers(origin, low) ? Math.min(last, events.get(origin)) : last;
            lineage.add(fate, origin, low, high);
            low = high + 1;
        }
    }

    private Tally tally(Iterator<String> parts) {
        Tally tally = new Tally(dot(parts), number(parts), number(parts), number(parts), number(parts));
        if (tally.from() < 0 || tally.from() >= tally.to()) {
            throw new CorruptDataException("a tally from event " + tally.from() + " to " + tally.to());
        }
        return tally;
    }

    private Dot dot(Iterator<String> parts) {
        String origin = parts.next();
        long number = number(parts);
        return new Dot(origin.isEmpty() ? authorOf(number) : InternalSet.replica(origin), number);
    }

    private static long number(Iterator<String> parts) {
        return Long.parseLong(parts.next());
    }

    private static Dot plus(Dot dot, long offset) {
        return new Dot(dot.replica(), Math.addExact(dot.counter(), offset));
    }
}
