// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One step in a random history of a document. The steps depend only on the seed, so each release gets the same ones.
 *
 * @param action what the replica does
 * @param replica the replica, from 0 to 2
 * @param path the record or the component, such as {@code /albums/a}; empty for the whole document
 * @param number a number that no other change has, or the replica from which this one receives
 * @param seen the numbers of the changes that the replica has after this step
 */
record RecordStep(Action action, int replica, String path, int number, Set<Integer> seen) {

    enum Action {
        /** Writes a new outermost record. */
        WRITE,
        /** Writes the record that is found. */
        WRITE_BACK,
        DELETE,
        /** Makes an update that returns its argument. */
        KEEP,
        /** Adds or replaces a nested record. */
        PUT,
        REMOVE,
        /** Changes one component. */
        EDIT,
        RECEIVE
    }

    private static final int STEPS = 10;
    private static final List<String> PARTS =
            List.of("/owner", "/cover", "/customers/", "/albums/", "/receipts/", "/tasks/");

    /** Returns a history whose changes are near each other, after which replica 0 gets all of them and writes what it finds. */
    static List<RecordStep> history(String model, SplittableRandom random) {
        String focus = model.equals("shop") ? pick(PARTS, random) : "";
        List<Set<Integer>> seen = List.of(new HashSet<>(), new HashSet<>(), new HashSet<>());
        List<RecordStep> steps = new ArrayList<>();
        for (int index = 0; index < STEPS + 2; index++) {
            int replica = index < STEPS ? random.nextInt(3) : 0;
            if (index >= STEPS || random.nextInt(3) == 0) {
                int from = index < STEPS ? (replica + 1 + random.nextInt(2)) % 3 : index - STEPS + 1;
                seen.get(replica).addAll(seen.get(from));
                steps.add(new RecordStep(Action.RECEIVE, replica, "", from, Set.copyOf(seen.get(replica))));
                continue;
            }
            String part = random.nextInt(6) == 0
                    ? ""
                    : focus + (focus.endsWith("/") ? pick(List.of("a", "a", "a", "b"), random) : "");
            Action action = random.nextBoolean()
                    ? Action.EDIT
                    : pick(
                            part.isEmpty()
                                    ? List.of(Action.WRITE, Action.WRITE_BACK, Action.DELETE, Action.KEEP)
                                    : List.of(Action.PUT, Action.REMOVE),
                            random);
            String path = action == Action.EDIT
                    ? part + "/" + pick(componentsOf(part.isEmpty() ? model : focus), random)
                    : part;
            seen.get(replica).add(10 + index);
            steps.add(new RecordStep(action, replica, path, 10 + index, Set.copyOf(seen.get(replica))));
        }
        seen.get(0).add(10 + STEPS);
        steps.add(new RecordStep(Action.WRITE_BACK, 0, "", 10 + STEPS, Set.copyOf(seen.get(0))));
        return steps;
    }

    private static List<String> componentsOf(String record) {
        return switch (record) {
            case "customer", "/owner", "/customers/" -> List.of("name", "level", "credit");
            case "album", "/cover", "/albums/" -> List.of("photos", "views");
            case "receipt", "/receipts/" -> List.of("shop", "buyer");
            case "/tasks/" -> List.of("title", "tags");
            default -> List.of("title", "notes");
        };
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    Map<String, String> performOn(AnyRecords records) {
        return records.perform(action.name(), replica, path, number);
    }

    /** Returns whether another step is this change, or one that its replica had. */
    boolean hasSeen(RecordStep other) {
        return other.action != Action.RECEIVE && seen.contains(other.number);
    }

    @Override
    public String toString() {
        return replica + " " + action + path + " " + number;
    }
}
