// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.control;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs scenarios under many schedules, on a copy of the library of its own. Only one explorer of a process may run at a time. */
public final class Explorer {

    private static final String THRESHOLDS = "crdt4j.thresholds";
    private static final int RUNS_OF_A_PLAN = 25;

    /* It is kept, since the JDK forgets the level of a logger that nothing refers to. */
    private static final Logger LOG = Logger.getLogger("org.crdt4j");

    private final WatchingLoader loader;
    private final boolean hasThresholds;
    private final Map<String, Set<String>> races = new ConcurrentHashMap<>();

    /**
     * Creates an explorer.
     *
     * @param hasThresholds false lets small objects take the paths of large ones, and the scenarios then use only small ones
     * @param preferred folders with classes that replace those of the library
     */
    public Explorer(boolean hasThresholds, Path... preferred) {
        LOG.setLevel(Level.WARNING);
        this.hasThresholds = hasThresholds;
        loader = new WatchingLoader(List.of(preferred));
    }

    /** Returns by name the scenarios that a class of the package {@code scenarios} lists in its method {@code all}. */
    @SuppressWarnings("unchecked") // that is the type of the method
    public Map<String, Scenario> scenarios(String list) throws Exception {
        return inCopy(() -> (Map<String, Scenario>) loader.loadClass("org.crdt4j.checks.schedules.scenarios." + list)
                .getMethod("all")
                .invoke(null));
    }

    /** Runs the plan of a seed under several schedules. The seed decides the plan, but the system has a say in the schedules. */
    public void explore(Scenario scenario, long seed) throws Exception {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Scenario.Plan plan = inCopy(() -> scenario.planner().plan(random));
        Scheduler scheduler = new Scheduler(random, races);
        for (int run = 1; run <= RUNS_OF_A_PLAN; run++) {
            try {
                inCopy(() -> {
                    plan.program().run(scheduler);
                    return true;
                });
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(
                        "-Dcrdt4j.seed=" + seed + " (" + plan.text() + "), run " + run + ", paused "
                                + scheduler.lastPauses() + ": " + failure,
                        failure);
            }
        }
    }

    /** Returns each field, array and collection that had a race so far, with the pairs of places. */
    public Map<String, Set<String>> races() {
        return new TreeMap<>(races);
    }

    /* The library reads the property when it first needs a threshold, which may be in any run. */
    private <T> T inCopy(Callable<T> action) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        System.setProperty(THRESHOLDS, hasThresholds ? "usual" : "zero");
        try {
            return action.call();
        } finally {
            System.clearProperty(THRESHOLDS);
            thread.setContextClassLoader(usual);
        }
    }
}
