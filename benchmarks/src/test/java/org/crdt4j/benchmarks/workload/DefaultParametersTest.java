// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.benchmarks.automerge.Automerge;
import org.crdt4j.benchmarks.report.Measure;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Checks what JMH runs when its command line names only a benchmark. */
final class DefaultParametersTest {

    @Test
    void workloadWithoutOptions_runsOnlyContendersThatTakePartAtItsSizes() {
        Set<BenchmarkListEntry> workloads = BenchmarkList.defaultList()
                .find(
                        OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT),
                        List.of("[.]W[1-6][A-Z]"),
                        List.of());
        assertFalse(workloads.isEmpty());
        List<String> unable = new ArrayList<>();
        for (BenchmarkListEntry workload : workloads) {
            Measure measure = Measure.of(workload.getUsername()).orElseThrow();
            Map<String, String[]> defaults = workload.getParams().get();
            for (String size : defaults.getOrDefault("size", defaults.getOrDefault("replicas", new String[] {"0"}))) {
                for (String name : defaults.get("contender")) {
                    Contender contender = Contender.valueOf(name);
                    boolean runsHere = contender != Contender.AUTOMERGE || Automerge.loads();
                    if (runsHere && !contender.takesPart(measure, Integer.parseInt(size))) {
                        unable.add(measure + " " + contender + " " + size);
                    }
                }
            }
        }
        assertEquals(List.of(), unable);
    }
}
