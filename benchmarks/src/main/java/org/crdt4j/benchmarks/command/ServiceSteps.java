// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.service.Provider;

/** The contenders, threads and efforts for the reads and writes of a service. */
final class ServiceSteps {

    private static final Set<Measure> WITH_PEERS = Set.of(Measure.SERVICE_GET, Measure.SERVICE_PUT);
    private static final Set<Measure> WITH_THREADS = Set.of(
            Measure.SERVICE_GET,
            Measure.SERVICE_CONTAINS,
            Measure.SERVICE_RECORD,
            Measure.SERVICE_MIXED,
            Measure.SERVICE_STORED_PUT);

    private static final Effort ONE_SECOND_OF_WARMUP = new Effort(1, 5, 5, 200, 1_024);

    private ServiceSteps() {}

    static List<Step> all(Measure measure, Request.Mode mode) {
        List<Step> steps = new ArrayList<>();
        for (int threads :
                mode == Request.Mode.FULL && WITH_THREADS.contains(measure) ? List.of(1, 2, 16) : List.of(1)) {
            for (Provider provider : Provider.values()) {
                if (!isPeer(provider) || WITH_PEERS.contains(measure)) {
                    steps.add(one(measure, provider, threads, mode == Request.Mode.SMOKE));
                }
            }
        }
        return steps;
    }

    static Step one(Measure measure, Provider provider, int threads, boolean isSmoke) {
        return new Step(
                measure,
                Map.of("contender", provider.name(), "threads", "" + threads),
                isSmoke
                        ? Effort.SMOKE
                        : ONE_SECOND_OF_WARMUP.withWarmupTimes(warmupSeconds(measure, provider, threads)));
    }

    /** Returns the length of the warm-up. The peers run the most code, and many threads leave the JIT compiler little time. */
    static int warmupSeconds(Measure measure, Provider provider, int threads) {
        boolean isShort = provider == Provider.FLOOR
                || (measure.workload().equals("reads") && measure != Measure.SERVICE_SPACE_GET);
        return (isPeer(provider) ? 12 : isShort ? 2 : 6) * (threads > 2 ? 2 : 1);
    }

    private static boolean isPeer(Provider provider) {
        return provider == Provider.PEKKO || provider == Provider.HAZELCAST;
    }
}
