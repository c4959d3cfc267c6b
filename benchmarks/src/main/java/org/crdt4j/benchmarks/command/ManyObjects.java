// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.scale.Contender;
import org.crdt4j.benchmarks.update.Version;

/** The sizes and peers for the measurements of replicas with many objects. */
final class ManyObjects {

    private static final int PEKKO_LIMIT = 100_000;
    private static final int MANY_CHANGES = 10_000;
    private static final int FEW_OBJECTS = 1_000;
    private static final int MAX_OBJECTS = 1_000_000;

    private ManyObjects() {}

    static List<Integer> sizes(Request.Mode mode) {
        return switch (mode) {
            case SMOKE -> List.of(1_000);
            case QUICK -> List.of(1_000, 100_000);
            case FULL -> List.of(1_000, 100_000, 1_000_000);
        };
    }

    static List<Step> updates(Measure measure, Request.Mode mode, Efforts efforts) {
        List<Step> steps = new ArrayList<>();
        boolean isAlsoAmongMost =
                mode == Request.Mode.FULL && (measure == Measure.UPDATE_INCREMENT || measure == Measure.UPDATE_ADD);
        List<Integer> sizes = isAlsoAmongMost ? List.of(FEW_OBJECTS, MAX_OBJECTS) : List.of(FEW_OBJECTS);
        for (int size : sizes) {
            for (Version version : Version.values()) {
                Map<String, String> parameters = Map.of("contender", version.name(), "size", "" + size);
                steps.add(new Step(measure, parameters, efforts.updates(size)));
            }
        }
        return steps;
    }

    static List<Step> replicas(Measure measure, Request.Mode mode, Efforts efforts) {
        List<Step> steps = new ArrayList<>();
        int least = measure == Measure.OBJECT_MANY ? MANY_CHANGES : 0;
        for (int each : sizes(mode)) {
            int size = Math.max(each, least);
            for (Contender contender : contenders(measure, size)) {
                Map<String, String> parameters = Map.of("contender", contender.name(), "size", "" + size);
                steps.add(new Step(measure, parameters, efforts.objects(size)));
            }
        }
        return steps;
    }

    private static List<Contender> contenders(Measure measure, int size) {
        return switch (measure) {
            case OBJECT_UPDATE, OBJECT_READ ->
                size <= PEKKO_LIMIT ? List.of(Contender.values()) : List.of(Contender.OURS, Contender.FLOOR);
            default -> List.of(Contender.OURS);
        };
    }
}
