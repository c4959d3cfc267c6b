// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The snippet of docs/guide/listeners.md. */
final class ListenersTest {

    @Test
    void listenerExecutor() throws Throwable {
        assertEquals(List.of("[new]"), Printed.by(ListenersTest::showExecutor));
    }

    private static void showExecutor() throws InterruptedException {
        ExecutorService screen = Executors.newSingleThreadExecutor(); // or SwingUtilities::invokeLater
        Replica replica = Replica.builder("eu").listenerExecutor(screen).open();
        replica.set("tags")
                .onChange(change -> System.out.println(change.change().added())); // [new], on that thread
        replica.set("tags").add("new");
        screen.shutdown();
        assertTrue(screen.awaitTermination(30, TimeUnit.SECONDS));
        replica.close();
    }
}
