// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
final class SamplerTest {

    @Test
    void requestThatHangs_keepsNoReaderWaiting() {
        CompletableFuture<Void> isAsked = new CompletableFuture<>();
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        try (Sampler<Integer> sampler = new Sampler<>(() -> {
            isAsked.complete(null);
            return answer.join();
        })) {
            sampler.start();
            isAsked.join();

            assertEquals(Double.NaN, sampler.sample().figure(Integer::doubleValue));
        } finally {
            answer.complete(1);
        }
    }

    @Test
    void failure_keepsTheLastFigures_andTheirAge() {
        AtomicReference<Supplier<Integer>> database = new AtomicReference<>(() -> 7);
        Sampler<Integer> sampler = new Sampler<>(() -> database.get().get());
        sampler.fetch();
        Duration before = sampler.sample().age();

        database.set(() -> {
            throw new StoreException("the database is away", null);
        });
        assertThrows(StoreException.class, sampler::fetch);

        Sampler.Sample<Integer> sample = sampler.sample();
        assertEquals(7, sample.value());
        assertEquals("the database is away", sample.failure());
        assertTrue(sample.age().compareTo(before) >= 0);
        assertFalse(sample.isCurrent());
    }

    @Test
    void lateAnswer_doesNotReplaceANewerOne() {
        AtomicInteger requests = new AtomicInteger();
        AtomicReference<Sampler<Integer>> sampler = new AtomicReference<>();
        sampler.set(new Sampler<>(() -> {
            int request = requests.incrementAndGet();
            if (request == 1) {
                long start = System.nanoTime();
                while (System.nanoTime() == start) {
                    Thread.onSpinWait();
                }
                sampler.get().fetch();
            }
            return request;
        }));

        assertEquals(1, sampler.get().fetch());
        assertEquals(2, sampler.get().sample().value());
    }

    @Test
    void oldFigures_areNotCurrent() {
        assertTrue(new Sampler.Sample<>(1, Duration.ofSeconds(14), null).isCurrent());
        assertFalse(new Sampler.Sample<>(1, Duration.ofSeconds(15), null).isCurrent());
    }
}
