// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.TableIndex;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/**
 * A table whose records are created, voted for and deleted. It shows a record that is lost, doubled or brought back by a concurrent vote, and
 * a listing, an index or a live page that differs from the records.
 */
public final class TableWorkload implements Workload<TableWorkload.Board> {
    private static final String NAME = "table";
    private static final int PAGE = 5;
    private static final Comparator<Idea> MOST_VOTES_FIRST =
            Comparator.comparingLong(Idea::votes).reversed();

    /** A client of release 3.0.0 has no indexes, and cannot list a table in a transaction. */
    private static final boolean HAS_INDEXES = Stream.of(ReplicatedTable.class.getMethods())
            .anyMatch(method -> method.getName().equals("index"));

    /** Its ID is that of the change which has created it, and that change is its first voter. */
    public record Idea(String id, @MergeAs(Kind.COUNTER) long votes, Set<String> voters) {

        Idea sorted() {
            return new Idea(id, votes, new TreeSet<>(voters));
        }
    }

    /**
     * What a copy shows of the table.
     *
     * @param leading the first page of an index, with the most votes first
     */
    public record Board(Map<String, Idea> ideas, List<Idea> leading) {}

    /** One index serves all spaces, as in a server. */
    private static final class Ranking {
        private static final TableIndex<String, Boolean, Idea> INDEX =
                tableIn(Replica.builder("ranking").open()).index(_ -> true, MOST_VOTES_FIRST);

        private Ranking() {}

        static List<Idea> read(ReplicaObjects objects) {
            return firstPage(INDEX.within(objects).get(true).stream());
        }

        static Subscription listen(Space space, HeardValue<Board> heard) {
            return INDEX.within(space)
                    .onChange(
                            true,
                            PAGE,
                            page -> heard.apply(before -> new Board(before.ideas(), firstPage(page.stream()))));
        }
    }

    private static ReplicatedTable<String, Idea> tableIn(ReplicaObjects objects) {
        return objects.table(NAME, String.class, Idea.class);
    }

    private static List<Idea> firstPage(Stream<Idea> ideas) {
        return ideas.limit(PAGE).map(Idea::sorted).toList();
    }

    private static List<Idea> leadingOf(Map<String, Idea> ideas) {
        return firstPage(ideas.values().stream().sorted(MOST_VOTES_FIRST.thenComparing(Idea::id)));
    }

    private static Map<String, Idea> sorted(Map<String, Idea> ideas) {
        Map<String, Idea> sorted = new TreeMap<>();
        ideas.forEach((id, idea) -> sorted.put(id, idea.sorted()));
        return sorted;
    }

    @Override
    public String name() {
        return NAME;
    }

    /** The argument of a vote or a removal is the ID of its record. */
    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        ReplicatedTable<String, Idea> table = tableIn(transaction);
        List<String> present = HAS_INDEXES
                ? table.ids()
                : List.copyOf(ideasOfTheJournal(transaction).keySet());
        int choice = random.nextInt(6);
        if (present.isEmpty() || choice < 2) {
            table.at(id).create(new Idea(id, 1, Set.of(id)));
            return new Action("add", "");
        }
        // Processes choose among a few records, so that their votes and removals meet.
        String chosen = present.get(random.nextInt(Math.min(present.size(), 4)));
        if (choice == 2) {
            table.at(chosen).delete();
            return new Action("remove", chosen);
        }
        table.at(chosen).update(idea -> {
            Set<String> voters = new HashSet<>(idea.voters());
            voters.add(id);
            return new Idea(idea.id(), idea.votes() + 1, voters);
        });
        return new Action("vote", chosen);
    }

    @Override
    public Board read(ReplicaObjects objects) {
        if (HAS_INDEXES) {
            return new Board(sorted(tableIn(objects).snapshot()), Ranking.read(objects));
        }
        Map<String, Idea> ideas = ideasOfTheJournal(objects);
        return new Board(ideas, leadingOf(ideas));
    }

    private static Map<String, Idea> ideasOfTheJournal(ReplicaObjects objects) {
        ReplicatedTable<String, Idea> table = tableIn(objects);
        Map<String, Idea> ideas = new TreeMap<>();
        Content.JOURNAL.read(objects).stream()
                .map(Step::parse)
                .filter(step -> step.workload().equals(NAME) && step.action().equals("add"))
                .forEach(step -> table.at(step.id()).find().ifPresent(idea -> ideas.put(step.id(), idea.sorted())));
        return ideas;
    }

    @Override
    public Optional<String> check(Board value, Steps steps) {
        Map<String, Set<String>> voters = new TreeMap<>();
        steps.addedAndNotRemoved().forEach(id -> voters.put(id, new TreeSet<>(Set.of(id))));
        steps.of("vote")
                .filter(vote -> voters.containsKey(vote.argument()))
                .forEach(vote -> voters.get(vote.argument()).add(vote.id()));
        Map<String, Idea> expected = new TreeMap<>();
        voters.forEach((id, ids) -> expected.put(id, new Idea(id, ids.size(), ids)));
        return Differences.between(expected.entrySet(), value.ideas().entrySet())
                .or(() -> Differences.between(leadingOf(expected), value.leading())
                        .map(difference -> "has an index whose first page " + difference));
    }

    /** Only processes of today have listeners. A live page is a listener too, so its first call follows that for the records. */
    @Override
    public Subscription listen(Space space, HeardValue<Board> heard) {
        Subscription records = tableIn(space)
                .onChange(
                        first -> heard.first(new Board(sorted(first), List.of())),
                        (id, change) -> heard.apply(before -> {
                            Map<String, Idea> ideas = new TreeMap<>(before.ideas());
                            Optional<Idea> known = Optional.ofNullable(ideas.remove(id));
                            HeardValue.require(known.equals(change.before()), change);
                            change.after().ifPresent(idea -> ideas.put(id, idea.sorted()));
                            return new Board(ideas, before.leading());
                        }));
        try {
            Subscription page = Ranking.listen(space, heard);
            return () -> {
                page.close();
                records.close();
            };
        } catch (RuntimeException failure) { // the caller tries again later
            records.close();
            throw failure;
        }
    }
}
