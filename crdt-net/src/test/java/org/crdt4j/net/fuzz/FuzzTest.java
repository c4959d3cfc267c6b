// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs all decoders that read bytes from strangers, members or files: the only allowed failure is a refusal, and memory must stay in proportion to
 * the input. Each build tries mutations of valid messages. With {@code -Pfuzz -Dcrdt4j.fuzzSeconds=60} Jazzer searches for inputs that
 * reach new code, for that time per target.
 */
final class FuzzTest {
    private static final int MUTANTS = Scale.of(100, 3_000);
    private static final Path PLACE = Path.of("target", "fuzz");

    /** The decoders. */
    enum Target {
        FRAMES,
        PUSHES,
        REPLICAS,
        SAVED_OBJECTS,
        VALUES;

        private Class<?> code() {
            return switch (this) {
                case FRAMES -> FrameTarget.class;
                case PUSHES -> PushTarget.class;
                case REPLICAS -> ReplicaTarget.class;
                case SAVED_OBJECTS -> SavedObjectTarget.class;
                case VALUES -> ValueTarget.class;
            };
        }

        private void run(byte[] input) {
            switch (this) {
                case FRAMES -> FrameTarget.fuzzerTestOneInput(input);
                case PUSHES -> PushTarget.fuzzerTestOneInput(input);
                case REPLICAS -> ReplicaTarget.fuzzerTestOneInput(input);
                case SAVED_OBJECTS -> SavedObjectTarget.fuzzerTestOneInput(input);
                case VALUES -> ValueTarget.fuzzerTestOneInput(input);
            }
        }

        private List<byte[]> seeds() {
            return switch (this) {
                case FRAMES -> FrameTarget.seeds();
                case PUSHES -> PushTarget.seeds();
                case REPLICAS -> ReplicaTarget.seeds();
                case SAVED_OBJECTS -> SavedObjectTarget.seeds();
                case VALUES -> ValueTarget.seeds();
            };
        }
    }

    @ParameterizedTest
    @EnumSource(Target.class)
    void mutants_areTakenOrRefused(Target target) {
        List<byte[]> seeds = target.seeds();
        seeds.forEach(target::run);
        for (int number = 0; number < MUTANTS; number++) {
            byte[] mutant = mutant(seeds, new SplittableRandom(number));
            try {
                target.run(mutant);
            } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
                fail("mutant " + number + ": " + HexFormat.of().formatHex(mutant), e);
            }
        }
    }

    private static byte[] mutant(List<byte[]> seeds, SplittableRandom random) {
        byte[] mutant = seeds.get(random.nextInt(seeds.size())).clone();
        for (int changes = 1 + random.nextInt(4); changes > 0 && mutant.length > 0; changes--) {
            int place = random.nextInt(mutant.length);
            switch (random.nextInt(5)) {
                case 0 -> mutant[place] = (byte) random.nextInt();
                case 1 -> mutant[place] ^= (byte) (1 << random.nextInt(8));
                case 2 -> mutant[place] = (byte) (random.nextBoolean() ? 0x7f : 0xff);
                case 3 -> mutant = Arrays.copyOf(mutant, place);
                default -> {
                    byte[] other = seeds.get(random.nextInt(seeds.size()));
                    byte[] joined = Arrays.copyOf(mutant, place + other.length);
                    System.arraycopy(other, 0, joined, place, other.length);
                    mutant = joined;
                }
            }
        }
        return mutant;
    }

    @ParameterizedTest
    @EnumSource(Target.class)
    @EnabledIfSystemProperty(named = "crdt4j.fuzzSeconds", matches = "[1-9]\\d*")
    @Tag("fuzz")
    void whateverLeadsToNewCode_isTakenOrRefused(Target target) throws IOException, InterruptedException {
        Path inputs = Files.createDirectories(PLACE.resolve(target.name().toLowerCase(Locale.ROOT)));
        List<byte[]> seeds = target.seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(inputs.resolve("seed-" + i), seeds.get(i));
        }
        /* Tracing comparisons finds more code, but allocates. So the second search, which begins with all inputs of the first, bounds the allocation. */
        fuzz(target, inputs, true);
        fuzz(target, inputs, false);
    }

    private static void fuzz(Target target, Path inputs, boolean tracesComparisons)
            throws IOException, InterruptedException {
        Path findings = Files.createDirectories(PLACE.resolve("findings"));
        Process fuzzer = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dkryo.unsafe=false",
                        "-D" + Allocation.IS_DISTORTED + "=" + tracesComparisons,
                        "-Xmx1g",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + target.code().getName(),
                        "--instrumentation_includes=org.crdt4j.**:com.esotericsoftware.kryo.**",
                        tracesComparisons ? "--trace=" : "--trace=cov",
                        "--reproducer_path=" + findings,
                        "-artifact_prefix=" + findings + "/",
                        "-max_total_time=" + Math.ceilDiv(Integer.getInteger("crdt4j.fuzzSeconds"), 2),
                        "-max_len=4096",
                        "-print_final_stats=1",
                        inputs.toString()))
                .inheritIO()
                .start();
        try {
            assertEquals(0, fuzzer.waitFor(), "a finding of " + target + " is in " + findings.toAbsolutePath());
        } finally {
            fuzzer.destroyForcibly();
        }
    }
}
