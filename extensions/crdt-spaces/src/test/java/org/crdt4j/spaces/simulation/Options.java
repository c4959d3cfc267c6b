// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.sync.Verdict;

/**
 * The features that a seed turns on in a {@link Story}. They use objects of their own, and must not disturb the promises of the {@link Model}.
 * {@link OutcomeStory} checks what they promise themselves.
 */
final class Options implements World.Application {

    /** The object that the rule lets no client write. */
    static final String LOCKED = "locked";

    /** The object that has a time to live. */
    static final String BRIEF = "brief";

    private static final String DEFAULTS = "defaults";

    final boolean hasRule;
    final boolean expires;
    final boolean hasTables;
    final boolean hasPages;
    private final boolean initializes;
    private final boolean hasOtherDefaults;
    private final boolean forgets;

    Options(SplittableRandom random) {
        hasRule = random.nextBoolean();
        expires = random.nextInt(3) == 0;
        initializes = random.nextBoolean();
        hasOtherDefaults = random.nextBoolean();
        forgets = random.nextInt(3) == 0;
        hasTables = random.nextInt(3) > 0;
        hasPages = hasTables && random.nextInt(3) > 0;
    }

    /* All pauses of a story together are shorter than the time of forgetAfter, so its results are exact. */
    @Override
    public SpacesBuilder spaces(SpacesBuilder builder, boolean isServer) {
        if (expires) {
            builder.timeToLive(BRIEF, Duration.ofMinutes(10)).timeToLive(Tables.PREFIX, Duration.ofMinutes(10));
        }
        return forgets ? builder.forgetAfter(Duration.ofDays(1_000)) : builder;
    }

    @Override
    public SpaceEndpoint.Builder<String> endpoint(SpaceEndpoint.Builder<String> builder) {
        return hasRule
                ? builder.rule((user, upload) ->
                        upload.names().contains(LOCKED) ? Verdict.refuse("it is locked") : Verdict.accept())
                : builder;
    }

    /** Does what the app does whenever it uses a space. */
    void initialize(String author, Space space) {
        if (initializes) {
            space.initialize(all -> all.list(DEFAULTS).add(hasOtherDefaults ? author : "all"));
        }
    }

    static List<Object> defaults(Space space) {
        return space.list(DEFAULTS).snapshot();
    }

    /* A restore may lose the claim of an object, so that other content gets it. No server knows who builds on either, so both have to stay. */
    void checkStored(Space space, int restores) {
        List<Object> defaults = defaults(space);
        String problem = space.name() + " has the initial content " + defaults + " after " + restores + " restores";
        assertEquals(Set.copyOf(defaults).size(), defaults.size(), problem);
        assertTrue(defaults.size() <= 1 + restores, problem);
        assertTrue(
                !initializes || !defaults.isEmpty() || Edits.view(space).done().isEmpty(), problem);
        assertTrue(space.set(LOCKED).isEmpty(), "refused content is stored in " + space.name());
    }

    @Override
    public String toString() {
        return "rule %s, timeToLive %s, initialize %s, other defaults %s, forgetAfter %s, tables %s, live pages %s"
                .formatted(hasRule, expires, initializes, hasOtherDefaults, forgets, hasTables, hasPages);
    }
}
