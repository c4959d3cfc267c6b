// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which names become the samples of {@code together}. */
final class NameKindsTest {

    private static List<String> numbered(String format, int count) {
        return IntStream.range(0, count).mapToObj(format::formatted).toList();
    }

    private static List<String> withRandomIds(String format, int count) {
        Random random = new Random(1);
        return IntStream.range(0, count)
                .mapToObj(_ -> format.formatted(new UUID(random.nextLong(), random.nextLong())))
                .toList();
    }

    private static List<String> sampleOf(List<String> earlier, List<String> later) {
        Set<String> all = new HashSet<>(NameKinds.sample(earlier, 100));
        all.addAll(later);
        return NameKinds.sample(all, 100);
    }

    @ParameterizedTest
    @CsvSource({"cart/%d,order/%d", "%d/items,%d/total", "user:%d:cart:7,user:%d:order:7", "cart%d,order%d", "%d,%d/x"})
    void aRareKindThatAppearsLater_isSampledWhole(String frequent, String rare) {
        List<String> sample = sampleOf(numbered(frequent, 3_000), numbered(rare, 5));

        assertEquals(100, sample.size());
        assertTrue(sample.containsAll(numbered(rare, 5)), sample::toString);
    }

    @Test
    @Tag("long")
    void idsWithLetters_crowdOutNoKind() {
        List<String> orders = withRandomIds("order/%s", 5);
        assertTrue(sampleOf(withRandomIds("cart/%s", 3_000), orders).containsAll(orders));

        List<String> sample = sampleOf(withRandomIds("%s/items", 1_000), withRandomIds("%s/total", 1_000));
        assertTrue(sample.stream().filter(name -> name.endsWith("total")).count() > 20, sample::toString);
        assertTrue(sample.stream().filter(name -> name.endsWith("items")).count() > 20, sample::toString);
    }

    @Test
    @Tag("long")
    void theSampleDoesNotDependOnTheOrderInWhichShardsAreSeen() {
        List<String> names = new ArrayList<>(withRandomIds("cart/%s", 700));
        names.addAll(numbered("order/%d/items", 270));
        names.addAll(numbered("order/%d", 30));
        List<String> expected = NameKinds.sample(names, 100);
        Collections.shuffle(names, new Random(2));

        List<String> sample = List.of();
        for (int from = 0; from < names.size(); from += 50) {
            sample = sampleOf(sample, names.subList(from, from + 50));
        }

        assertEquals(expected, sample);
    }
}
