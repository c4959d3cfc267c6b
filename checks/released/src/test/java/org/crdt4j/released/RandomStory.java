// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;

/** Three replicas change the objects of a workload at random, and one of them is away for a while. */
final class RandomStory {
    private static final int ROUNDS = 3;
    private static final int CHANGES = 40;

    /* Reservations show their timestamps, whose logical part counts how often the library has read its clock. */
    private static final Pattern TIMESTAMP = Pattern.compile("\\(\\d{18}\\)");

    /* Their IDs have event numbers, which also count what the writer has done to other objects. */
    private static final Pattern RESERVATION = Pattern.compile("\\((\\(\\d+ \\d+\\)) (\\d+)\\)(?= \\(time\\))");

    private RandomStory() {}

    /** Returns one line for each object, with its value at the end. */
    static String play(Class<? extends Workload> workload, Duration absence) {
        Subjects subjects = new Subjects(List.of(workload.getName()));
        VirtualCluster cluster = new VirtualCluster();
        Replica[] all = Stream.of(1, 2, 3)
                .map(id -> cluster.open(subjects.register(cluster.builder(id))))
                .toArray(Replica[]::new);
        Stream.of(all).forEach(subjects::values); // opening an object makes its type known
        subjects.fill(all[0]);
        Random random = new Random(0);
        for (int round = 0; round < ROUNDS; round++) {
            cluster.pass(Duration.ofMinutes(15), all);
            for (int change = 0; change < CHANGES * all.length; change++) {
                Replica writer = all[change % all.length];
                cluster.tick();
                subjects.change(writer, writer::update, random);
            }
            cluster.pass(absence, all[0], all[1]);
        }
        cluster.pass(Duration.ofMinutes(15), all);
        if (Stream.of(all).map(subjects::values).distinct().count() > 1) {
            throw new AssertionError("the replicas differ");
        }
        return subjects.values(all[0]).entrySet().stream()
                .map(object -> object.getKey() + " = "
                        + withRanks(TIMESTAMP.matcher(object.getValue()).replaceAll("(time)")))
                .collect(Collectors.joining("\n"));
    }

    /** Replaces the event number of each reservation by its rank among those of its writer. */
    private static String withRanks(String value) {
        Map<String, TreeSet<Long>> numbers = new HashMap<>();
        RESERVATION
                .matcher(value)
                .results()
                .forEach(id -> numbers.computeIfAbsent(id.group(1), writer -> new TreeSet<>())
                        .add(Long.valueOf(id.group(2))));
        return RESERVATION
                .matcher(value)
                .replaceAll(id -> "(" + id.group(1) + " "
                        + numbers.get(id.group(1))
                                .headSet(Long.valueOf(id.group(2)))
                                .size() + ")");
    }
}
