// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A test must not pass although its condition never held. */
final class AwaitTest {

    @Test
    void condition_isCheckedUntilItHolds() {
        AtomicInteger checks = new AtomicInteger();
        Await.until("three checks are done", () -> checks.incrementAndGet() == 3);
        assertEquals(3, checks.get());
    }

    @Test
    void limit_failsTheTest() {
        var failure = assertThrows(AssertionError.class, () -> Await.until("it is ready", Duration.ZERO, () -> false));
        assertEquals("After 0 s it is not true that it is ready", failure.getMessage());
    }

    @Test
    void interrupt_failsTheTest() {
        Thread.currentThread().interrupt();
        var failure = assertThrows(AssertionError.class, () -> Await.until("it is ready", () -> false));
        assertTrue(Thread.interrupted());
        assertEquals("The test was interrupted before it is ready", failure.getMessage());
    }

    @Test
    void exception_failsTheTest() {
        var failure = assertThrows(AssertionError.class, () -> Await.until("it is 1", () -> Long.parseLong("x") == 1));
        assertInstanceOf(NumberFormatException.class, failure.getCause());
    }
}
