// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.List;
import java.util.Optional;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;

/** The sentences that compare the recipes with Redis. */
public final class BesideRedis {

    private static final double AIM_OF_READS = 10;
    private static final double AIM_OF_ALLOW = 2;

    /* The medians of Redis, divided by ours. */
    private record Ratios(double slowerRead, double fasterRead, double allow) {
        static Optional<Ratios> in(Results results) {
            return ratio(Measure.RECIPE_ONLINE, results)
                    .flatMap(online -> ratio(Measure.RECIPE_REVOKED, results)
                            .flatMap(revoked -> ratio(Measure.RECIPE_ALLOW, results)
                                    .map(allow ->
                                            new Ratios(Math.min(online, revoked), Math.max(online, revoked), allow))));
        }
    }

    private BesideRedis() {}

    /** Returns the sentence of the README. */
    static String sentence(Results results) {
        String recipes = "[the recipes](docs/recipes/README.md#beside-redis)";
        return Ratios.in(results)
                .map(ratios -> "At the sizes of a real service, a read of " + recipes + " is "
                        + Rounded.about(ratios.slowerRead, ratios.fasterRead)
                        + " times as fast as asking Redis over loopback, and a decision of the rate limit "
                        + comparison(ratios.allow) + ".")
                .orElse("The speed of " + recipes + " beside Redis is not measured.");
    }

    private static String comparison(double ratio) {
        double factor = Math.max(ratio, 1 / ratio);
        if (factor <= PerformancePage.MARGIN) {
            return "is about as fast";
        }
        String times = (factor < 2 ? "about " + Rounded.of(factor) : Rounded.about(factor, factor)) + " times as ";
        return ratio > 1 ? "is " + times + "fast" : "takes " + times + "long";
    }

    /** {@return a line for each aim of the recipes, which says whether it is met} The list is empty if a figure is missing. */
    public static List<String> aims(Results results) {
        Optional<Ratios> ratios = Ratios.in(results);
        Optional<Figure> afterEnds = ours(Measure.RECIPE_AFTER_ENDS).in(results);
        Optional<Figure> between = ours(Measure.RECIPE_BETWEEN_ENDS).in(results);
        if (ratios.isEmpty() || afterEnds.isEmpty() || between.isEmpty()) {
            return List.of();
        }
        double read = ratios.get().slowerRead;
        double allow = ratios.get().allow;
        return List.of(
                verdict(read >= AIM_OF_READS, "each read is ten times as fast as Redis", Rounded.of(read) + "×"),
                verdict(allow >= AIM_OF_ALLOW, "allow is twice as fast as Redis", Rounded.of(allow) + "×"),
                verdict(
                        afterEnds.get().value() <= between.get().value(),
                        "the slowest allow does not follow the end of a window",
                        afterEnds.get().inWords() + " there, " + between.get().inWords() + " elsewhere"));
    }

    private static String verdict(boolean isMet, String aim, String figure) {
        return (isMet ? "met: " : "missed: ") + aim + " (" + figure + ")";
    }

    private static Optional<Double> ratio(Measure measure, Results results) {
        return ours(measure).of("REDIS").ratioIn(results);
    }

    private static Cell ours(Measure measure) {
        return new Cell(measure, Comparison.OURS, 0, false);
    }
}
