// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The changes that an update has made before it throws are durable when the caller gets the exception, also without a listener or a peer. */
final class ThrowingUpdateTest {

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1));
    private final Replica replica = Replica.builder("shop").storage(disk).open();

    static Stream<Throwable> failures() {
        return Stream.of(new IllegalArgumentException("unchecked"), new IOException("checked"), new Error("error"));
    }

    @SuppressWarnings("unchecked") // other JVM languages throw checked exceptions without declaring them
    private static <T extends Throwable> void raise(Throwable failure) throws T {
        throw (T) failure;
    }

    private void addTeaAndThrow(Throwable failure) {
        Throwable thrown = assertThrows(
                Throwable.class,
                () -> replica.object("cart", AddWinsSet.<String>type()).update(cart -> {
                    cart.add("tea");
                    raise(failure);
                }));
        assertSame(failure, thrown);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void changesBeforeTheException_surviveAPowerFailure(Throwable failure) {
        addTeaAndThrow(failure);

        try (Replica restarted = Replica.builder("shop").storage(disk.copy()).open()) {
            assertEquals(Set.of("tea"), restarted.set("cart").snapshot());
        }
    }

    @Test
    void storageThatFailsMeanwhile_keepsTheExceptionOfTheApplication_andRefusesTheNextChange() {
        replica.set("cart").add("milk");
        disk.failAfter(1); // The record is appended, but cannot be forced.

        addTeaAndThrow(new IllegalArgumentException("unchecked"));

        var refusal = assertThrows(
                IllegalStateException.class, () -> replica.set("cart").add("bread"));
        assertInstanceOf(PowerFailure.class, refusal.getCause());
    }
}
