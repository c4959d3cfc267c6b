// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The features and places that a seed gives an {@link OutcomeStory}. To find the cause of a failure, {@code -Dcrdt4j.without=SIGN_IN,OUTAGE}
 * leaves features out, and {@code -Dcrdt4j.places=text|items.*} draws only places whose names match.
 */
final class Draw {

    final long seed;
    final List<Place<?>> places = new ArrayList<>();
    final int signInStep;

    /** The steps that a {@link Failover} precedes. {@code -Dcrdt4j.without=FAILOVER} leaves them out. */
    final List<Integer> failoverSteps;

    /** Whether processes are closed during mishaps and failovers. {@code -Dcrdt4j.without=SHUTDOWN} leaves that out. */
    final boolean hasShutdowns;

    /**
     * Whether users set the dates of their devices back or forward for some changes. {@code -Dcrdt4j.without=DATES} leaves that out, and
     * {@code -Dcrdt4j.with=DATES} draws it in every story.
     */
    final boolean hasDates;

    /** Whether the servers listen to the space. {@code -Dcrdt4j.without=LISTENERS} leaves that out. */
    final boolean hasListeners;

    private final Set<Feature> features = EnumSet.of(Feature.UPKEEP);

    Draw(long seed) {
        this(seed, true);
    }

    /** Shutdowns have generators of their own, so a story is otherwise the same without them. */
    Draw(long seed, boolean mayHaveShutdowns) {
        this.seed = seed;
        SplittableRandom random = random("features");
        List<String> without = List.of(System.getProperty("crdt4j.without", "").split(","));
        for (Feature feature : Feature.values()) {
            if (random.nextInt(100) < feature.percent && !without.contains(feature.name())) {
                features.add(feature);
            }
        }
        signInStep = 5 + random.nextInt(25);
        SplittableRandom failovers = random("failovers");
        int count = failovers.nextInt(100) < 40 && !without.contains("FAILOVER") ? 1 + failovers.nextInt(3) : 0;
        failoverSteps = failovers.ints(count, 0, OutcomeStory.STEPS).boxed().toList();
        hasShutdowns = mayHaveShutdowns && random("shutdowns").nextInt(100) < 60 && !without.contains("SHUTDOWN");
        boolean refuses = Stream.of(Feature.OWN_RULE, Feature.READ_ONLY, Feature.TOO_LARGE, Feature.UNKNOWN_CLASS)
                .anyMatch(this::has);
        boolean isAskedFor = "DATES".equals(System.getProperty("crdt4j.with"));
        hasDates = (isAskedFor || !refuses || random("dates").nextInt(100) < 30) && !without.contains("DATES");
        hasListeners = random("listeners").nextInt(100) < 60 && !without.contains("LISTENERS");
        String names = System.getProperty("crdt4j.places", ".*");
        List<List<Place<?>>> groups = Places.groups().stream()
                .map(group -> group.stream()
                        .filter(place -> place.name.matches(names))
                        .toList())
                .filter(group -> !group.isEmpty())
                .toList();
        Set<Place<?>> drawn = new LinkedHashSet<>();
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            List<Place<?>> group = groups.get(random.nextInt(groups.size()));
            drawn.add(group.get(random.nextInt(group.size())));
        }
        places.addAll(drawn);
        if (has(Feature.TREE)) {
            places.add(Places.folders());
        }
        if (has(Feature.BUSY_SERVER)) {
            places.add(DocumentPlaces.besideRate());
        }
        if (has(Feature.READ_ONLY)) {
            places.add(DocumentPlaces.price());
        }
    }

    /** Returns a generator that depends only on the seed and on its purpose. */
    SplittableRandom random(String purpose) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + purpose.hashCode());
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns a feature that happens as a step. Leaving one out does not change the steps with the others. */
    Feature mishap(SplittableRandom random) {
        List<Feature> steps = new ArrayList<>(
                Stream.of(Feature.values()).filter(Feature::isStep).toList());
        Collections.shuffle(steps, new Random(random.nextLong()));
        return steps.stream().filter(this::has).findFirst().orElseThrow();
    }

    /** Returns the sorts of values, each as often as users write it. */
    List<Edit.Sort> sorts() {
        List<Edit.Sort> sorts = new ArrayList<>(Collections.nCopies(16, Edit.Sort.PLAIN));
        if (has(Feature.OWN_RULE)) {
            Collections.fill(sorts.subList(0, 3), Edit.Sort.FORBIDDEN);
        }
        if (has(Feature.TOO_LARGE)) {
            sorts.set(3, Edit.Sort.TOO_LARGE);
        }
        if (has(Feature.UNKNOWN_CLASS)) {
            Collections.fill(sorts.subList(4, 6), Edit.Sort.UNKNOWN_CLASS);
        }
        return sorts;
    }

    @Override
    public String toString() {
        return "seed " + seed + " has " + features + (hasShutdowns ? ", shutdowns" : "") + (hasDates ? ", dates" : "")
                + (hasListeners ? ", listeners" : "") + ", failovers at " + failoverSteps + " and the places " + places;
    }
}
