// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The table that the actions of all nodes write to. It checks that none waits for long, and that a calm cluster repeats none. */
public final class Outbox {

    /* A takeover needs three steps, and a second fault can make it begin again. A killed node is down for longer. */
    private static final int LONGEST_WAIT = 6;

    private final Map<String, Integer> runs = new HashMap<>();
    private final Set<String> doneInCalm = new HashSet<>();
    private final Set<String> unmarked = new HashSet<>();
    private final List<String> needlessRepetitions = new ArrayList<>();
    private final Map<Site, Map<String, Integer>> dueSince = new HashMap<>();

    /* The upkeep would catch a failed assertion here. */
    public void add(String key, boolean isCalm) {
        if (runs.merge(key, 1, Integer::sum) > 1 && (isCalm || doneInCalm.contains(key))) {
            needlessRepetitions.add(key);
        }
        if (isCalm) {
            doneInCalm.add(key);
        }
    }

    public void killedBeforeTheMarkOf(String key) {
        unmarked.add(key);
    }

    public void restarted(Site node) {
        dueSince.remove(node);
    }

    void checkProgress(Site node, Set<String> required, int step) {
        Map<String, Integer> since = dueSince.computeIfAbsent(node, unused -> new HashMap<>());
        for (String key : required) {
            if (!isDone(key)) {
                assertTrue(step - since.computeIfAbsent(key, unused -> step) < LONGEST_WAIT, key + " has not run");
            }
        }
        assertEquals(List.of(), needlessRepetitions, "repeated without a fault");
    }

    /** Checks all actions since the start, once the queues are empty and the node has all events. */
    public void checkEnd(Site node, List<Traffic> traffics) {
        Set<String> required = new HashSet<>();
        Set<String> allowed = new HashSet<>();
        for (Traffic traffic : traffics) {
            required.addAll(traffic.application.requiredActions(node, traffic.ledgerOf(node)));
            allowed.addAll(traffic.application.allowedActions(node, traffic.ledgerOf(node)));
        }
        assertEquals(List.of(), required.stream().filter(key -> !isDone(key)).toList(), "missing actions");
        assertEquals(
                List.of(),
                runs.keySet().stream().filter(key -> !allowed.contains(key)).toList(),
                "false actions");
    }

    public void checkThatAnActionWasKilled() {
        assertEquals(runs.isEmpty(), unmarked.isEmpty(), "no node was killed in an action");
    }

    /* No other node can know whether the action of a killed node has had its effect, so it has to run again. */
    private boolean isDone(String key) {
        return runs.getOrDefault(key, 0) > (unmarked.contains(key) ? 1 : 0);
    }

    @Override
    public String toString() {
        long repeated = runs.values().stream().filter(count -> count > 1).count();
        return runs.size() + " actions, " + repeated + " repeated, " + unmarked.size() + " kills before a mark";
    }
}
