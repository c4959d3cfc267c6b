// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.crdt4j.platform.ObjectSizes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Spaces and shards are closed by this measurement, so it must be neither much too high nor too low.
 *
 * <p>Twelve kinds of data are measured in processes with and without compressed references and headers, and with only the module
 * {@code java.base}. The measurement is 0.98 to 1.25 times the real heap, and up to 1.5 times for lists of shared values.
 */
final class HeapSizeTest {
    private static final int ELEMENTS = 1_000;

    /** Returns the heap of some elements, without that of their array. */
    private static long heapOf(IntFunction<Object> element) {
        return HeapSize.ofValue(IntStream.range(0, ELEMENTS).mapToObj(element).toArray())
                - HeapSize.ofValue(new Object[ELEMENTS]);
    }

    @Test
    void cachedBoxes_countNothing() {
        assertEquals(0, heapOf(index -> index % 2 == 0));
        assertEquals(0, heapOf(index -> (byte) index));
        assertEquals(0, heapOf(index -> (char) (index % 128)));
        assertEquals(0, heapOf(index -> (short) (byte) index));
        assertEquals(0, heapOf(index -> index % 256 - 128));
        assertEquals(0, heapOf(index -> index % 256 - 128L));
    }

    @Test
    void otherBoxes_countInFull() {
        assertEquals(ELEMENTS * ObjectSizes.ofObject(0, Integer.BYTES), heapOf(index -> 128 + index));
        assertEquals(ELEMENTS * ObjectSizes.ofObject(0, Long.BYTES), heapOf(index -> -129L - index));
        assertEquals(ELEMENTS * ObjectSizes.ofObject(0, Double.BYTES), heapOf(index -> (double) index));
    }

    @Test
    void constant_countsOnce_andEachEqualCopyInFull() {
        long one = HeapSize.ofValue("free");
        assertEquals(one, heapOf(index -> "free"));
        assertEquals(ELEMENTS * one, heapOf(index -> String.valueOf("free".toCharArray())));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseCompressedOops",
                "-XX:-UseCompressedOops",
                "-XX:-UseCompressedOops -XX:-UseCompressedClassPointers",
                "-XX:+UseCompressedOops --limit-modules java.base",
                "-XX:-UseCompressedOops --limit-modules java.base"
            })
    void measurement_isNearTheRealHeap(String options, @TempDir Path directory) throws Exception {
        List<String> shares = weigh(options, directory.resolve("output"));
        assertFalse(shares.isEmpty());
        for (String line : shares) {
            double share = Double.parseDouble(line.substring(line.indexOf('=') + 1));
            assertTrue(share > 0.9 && share < 1.55, () -> line + " in " + shares);
        }
    }

    private static List<String> weigh(String options, Path output) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options.split(" ")));
        command.addAll(List.of(
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:MarkSweepDeadRatio=0", // or garbage that a collection leaves would count as data
                "-XX:-UseTLAB",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", ""),
                WeighingProgram.class.getName()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), "the program has not ended");
            assertEquals(0, process.exitValue(), Files.readString(output));
            List<String> shares = Files.readAllLines(output).stream()
                    .filter(line -> line.contains(" = "))
                    .toList();
            System.out.println(options + ": " + shares);
            return shares;
        } finally {
            process.destroyForcibly();
        }
    }
}
