// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.TableIndex;
import org.crdt4j.spaces.Space;

/**
 * A table in each space of a {@link Story}. One index serves all servers and devices, and its results and live pages have to equal a scan of
 * the records at the same place, whatever has been refused, dropped, unloaded or restored there.
 */
final class Tables {

    /** The prefix of the records. */
    static final String PREFIX = "job/";

    private static final int JOBS = 8;
    private static final int LIMIT = 2;

    /* A page that is still not current after this time has lost a change. */
    private static final long LAG_MILLIS = 1_000;

    record Job(
            int id,
            boolean isUrgent,
            int rank,
            @MergeAs(Kind.COUNTER) int hours) {}

    private record Place(Run run, String space) {}

    /* The calls of a live page, and how it differed from a scan at its last check. */
    private static final class Page {
        final List<List<Job>> calls = new ArrayList<>();
        List<Object> difference = List.of();
        long differsSince;

        List<Job> last() {
            return calls.isEmpty() ? null : calls.getLast();
        }
    }

    private static final Comparator<Job> BY_RANK = Comparator.comparingInt(Job::rank);

    private final World world;
    private final SplittableRandom random;
    private final boolean hasPages;
    private final TableIndex<Integer, Boolean, Job> index;
    private final Map<Place, Page> pages = new HashMap<>();

    /** A space with a live page is never unloaded, so only some stories have them. */
    Tables(World world, boolean hasPages) {
        this.world = world;
        this.hasPages = hasPages;
        random = world.agenda.random("tables");
        index = jobs(world.servers.getFirst().run.space("any")).index(Job::isUrgent, BY_RANK);
    }

    private static ReplicatedTable<Integer, Job> jobs(ReplicaObjects objects) {
        return objects.table("job", Integer.class, Job.class);
    }

    private static Map<Integer, Job> scan(ReplicaObjects objects) {
        Map<Integer, Job> found = new TreeMap<>();
        IntStream.range(0, JOBS).forEach(id -> jobs(objects).at(id).find().ifPresent(job -> found.put(id, job)));
        return found;
    }

    private static List<Job> urgent(Map<Integer, Job> all, int limit) {
        return all.values().stream()
                .filter(Job::isUrgent)
                .sorted(BY_RANK)
                .limit(limit)
                .toList();
    }

    /** Checks the table at a server or a device, and may change it. A refused change is one that also writes the object of the rule. */
    void use(Run run, String name, boolean isRefused) {
        Space space = run.space(name);
        checkReads(space);
        if (hasPages) {
            checkPage(pages.computeIfAbsent(new Place(run, name), _ -> subscribe(space)), space, LAG_MILLIS);
        }
        if (random.nextInt(3) > 0) {
            space.update(tx -> {
                edit(jobs(tx));
                checkReads(tx);
                edit(jobs(tx));
                if (isRefused) {
                    tx.set(Options.LOCKED).add(run.name);
                }
            });
            checkReads(space);
        }
    }

    private void edit(ReplicatedTable<Integer, Job> jobs) {
        int id = random.nextInt(JOBS);
        Job next = new Job(id, random.nextInt(3) > 0, random.nextInt(1_000), 1);
        if (random.nextInt(5) == 0) {
            jobs.at(id).delete();
        } else if (!jobs.at(id).create(next)) {
            jobs.at(id).update(it -> new Job(id, next.isUrgent, next.rank, it.hours + 1));
        }
    }

    private Page subscribe(Space space) {
        Page page = new Page();
        var unused = index.within(space).onChange(true, LIMIT, jobs -> {
            if (jobs.equals(page.last())) {
                world.fail("a live page of " + space.name() + " has come twice: " + jobs);
            }
            page.calls.add(List.copyOf(jobs));
            world.count("live pages");
        });
        return page;
    }

    private void checkReads(ReplicaObjects objects) {
        Map<Integer, Job> all = scan(objects);
        assertEquals(urgent(all, JOBS), index.within(objects).get(true), "the index");
        assertEquals(List.copyOf(all.keySet()), jobs(objects).ids(), "the listing");
        world.count("records in indexes", all.size());
    }

    private void checkPage(Page page, Space space, long lagMillis) {
        List<Job> current = urgent(scan(space), LIMIT);
        List<Object> difference = current.equals(page.last()) ? List.of() : List.of(current, page.calls.size());
        if (!difference.equals(page.difference)) {
            page.difference = difference;
            page.differsSince = world.agenda.now();
        }
        if (world.agenda.now() - page.differsSince >= lagMillis) {
            assertEquals(current, page.last(), "the live page of " + space.name());
        }
    }

    /** Checks all tables and pages when the story has come to rest. */
    void checkAtRest() {
        world.runs().forEach(run -> {
            for (String name : World.SPACES) {
                checkReads(run.space(name));
                Page page = pages.get(new Place(run, name));
                if (page != null) {
                    checkPage(page, run.space(name), 0);
                }
            }
        });
    }
}
