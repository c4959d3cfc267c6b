// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.crdt4j.house.ThreadRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The house rule for threads finds each other way. */
@Tag("slow")
final class ThreadRulesTest {

    static final class OwnThread {
        Object start(Runnable task) {
            return new Thread(task);
        }
    }

    static final class OwnPool {
        Object start() {
            return Executors.newCachedThreadPool();
        }
    }

    static final class OwnTimer {
        Future<?> start(ScheduledExecutorService timer, Runnable task) {
            return timer.scheduleAtFixedRate(task, 1, 1, TimeUnit.SECONDS);
        }
    }

    static final class SharedPool {
        Future<?> start(Runnable task) {
            return CompletableFuture.runAsync(task);
        }
    }

    static final class SharedTimer {
        Future<?> start(CompletableFuture<String> future) {
            return future.orTimeout(1, TimeUnit.SECONDS);
        }
    }

    static final class GivenPool {
        Future<?> start(Runnable task, Executor pool) {
            return CompletableFuture.runAsync(task, pool);
        }
    }

    private static boolean breaksTheRule(Class<?> type) {
        return ThreadRules.threadsStartOnlyIn()
                .evaluate(new ClassFileImporter().importClasses(type))
                .hasViolation();
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnThread.class, OwnPool.class, OwnTimer.class, SharedPool.class, SharedTimer.class})
    void anotherWayIsFound(Class<?> type) {
        assertTrue(breaksTheRule(type));
    }

    @Test
    void aTaskOnAGivenPoolIsAllowed() {
        assertFalse(breaksTheRule(GivenPool.class));
    }
}
