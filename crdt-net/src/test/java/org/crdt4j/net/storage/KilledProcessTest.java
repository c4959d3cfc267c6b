// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.crdt4j.house.Scale;
import org.crdt4j.net.storage.KilledProcessTable.Task;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process that is killed at random points under load: every update of a counter or a table that was acknowledged counts afterwards, once. {@code
 * -Dcrdt4j.scale=40} kills it more often, {@code -Dcrdt4j.seed} repeats the points.
 */
@Tag("slow")
@Tag("scale-20")
final class KilledProcessTest {

    /* 200 of each in the profile "thorough" */
    private static final int KILLS = Scale.of(10) < 200 ? Scale.of(3) : Scale.of(10);

    private static final int POWER_FAILURES = KILLS;

    private static final long SEED = Long.getLong("crdt4j.seed", 20_261_123L);
    private static final int MAX_LETTERS = 1_000 * KilledProcess.THREADS;

    @TempDir
    Path directory;

    private final long[] counted = new long[KilledProcess.THREADS];
    private final long[] begun = new long[KilledProcess.THREADS];
    private final long[] acknowledged = new long[KilledProcess.THREADS];
    private long allAcknowledged;

    private Process start(boolean losesPower) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dkryo.unsafe=false",
                "-cp",
                System.getProperty("java.class.path"),
                KilledProcess.class.getName(),
                directory.toString(),
                String.valueOf(losesPower)));
        LongStream.of(counted).mapToObj(String::valueOf).forEach(command::add);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private void runAndKill(int letters, boolean losesPower) throws IOException, InterruptedException {
        Process process = start(losesPower);
        try (InputStream output = process.getInputStream()) {
            for (int read = 0; read < letters; read++) {
                int letter = output.read();
                assertTrue(letter >= 0, "the process ended by itself");
                note(letter);
            }
            process.toHandle().destroyForcibly(); // leaves the stream open
            for (int letter = output.read(); letter >= 0; letter = output.read()) {
                note(letter);
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private void note(int letter) {
        if (letter >= 'a') {
            begun[letter - 'a']++;
        } else {
            acknowledged[letter - 'A']++;
            allAcknowledged++;
        }
    }

    private void count(String when) {
        DurableStorage storage = DurableStorage.open(directory);
        try (Replica replica = Replica.builder("killed").storage(storage).open()) {
            for (int thread = 0; thread < counted.length; thread++) {
                long least = counted[thread] + acknowledged[thread];
                long most = counted[thread] + begun[thread];
                long value = thread < KilledProcess.COUNTERS
                        ? replica.counter(KilledProcess.counter(thread)).value()
                        : roundsOf(
                                KilledProcess.TABLES.get(thread - KilledProcess.COUNTERS), replica, least, most, when);
                assertTrue(
                        value >= least && value <= most,
                        when + ": " + value + " counted by thread " + thread + ", but from " + least + " to " + most);
                counted[thread] = value;
                begun[thread] = 0;
                acknowledged[thread] = 0;
            }
        }
    }

    /* The table must have exactly the records of some number of whole rounds. */
    private static long roundsOf(KilledProcessTable table, Replica replica, long least, long most, String when) {
        Map<Long, Task> records = table.in(replica).snapshot();
        long rounds = records.equals(table.after(most)) ? most : least;
        Map<Long, Task> expected = table.after(rounds);
        assertEquals(expected, records, when + ": " + table + " after " + least + " to " + most + " rounds");
        assertEquals(
                expected.values().stream().filter(task -> task.votes() == 2).toList(),
                table.in(replica).index(Task::votes).get(2),
                when + ": an index of " + table);
        assertEquals(List.of(), table.in(replica).remains(), when + ": parts of deleted records in " + table);
        return rounds;
    }

    @Test
    void killedProcess_losesNothingThatWasAcknowledged_andCountsNothingTwice() throws Exception {
        killOften(KILLS, false);
    }

    @Test
    void lossOfPower_losesNothingThatWasAcknowledged_andCountsNothingTwice() throws Exception {
        killOften(POWER_FAILURES, true);
    }

    private void killOften(int kills, boolean losesPower) throws Exception {
        Random random = new Random(SEED);
        for (int kill = 0; kill < kills; kill++) {
            runAndKill(random.nextInt(MAX_LETTERS), losesPower);
            count("kill " + kill + " of seed " + SEED + " (-Dcrdt4j.seed=" + SEED + ")");
        }
        long sum = 0;
        for (long value : counted) {
            sum += value;
        }
        assertTrue(sum >= allAcknowledged && sum <= allAcknowledged + (long) kills * counted.length);
        System.out.println(kills + (losesPower ? " losses of power" : " kills") + " of seed " + SEED + ": "
                + allAcknowledged + " acknowledged, " + sum + " counted");
    }
}
