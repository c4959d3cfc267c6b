// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
final class JobsTest {

    static Stream<Class<?>> jobs() {
        return Stream.of(RecordJobs.class, TableJobs.class, ReplicaJobs.class)
                .flatMap(group -> Stream.of(group.getClasses()))
                .filter(job -> !Modifier.isAbstract(job.getModifiers()));
    }

    private static Object dataAfterSteps(Class<?> type, Job.Side side) throws Exception {
        Job job = (Job) type.getConstructor().newInstance();
        job.contender = side;
        job.prepare();
        try {
            for (int step = 0; step < 3; step++) {
                job.run();
            }
            return job.work.data().get();
        } finally {
            job.close();
        }
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void bothSides_arriveAtEqualData(Class<?> job) throws Exception {
        assertTrue(
                dataAfterSteps(job, Job.Side.FLOOR).equals(dataAfterSteps(job, Job.Side.OURS)), "the two sides differ");
    }

    @Test
    void eachFirstUse_loadsMoreClassesThanTheOneBefore() throws Exception {
        List<Double> classes = new Results(ColdProbe.measure())
                .figures().stream().map(Figure::value).toList();
        assertEquals(classes.stream().sorted().distinct().toList(), classes);
    }
}
