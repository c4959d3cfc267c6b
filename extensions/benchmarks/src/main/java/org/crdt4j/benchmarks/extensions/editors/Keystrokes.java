// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Measures the processor time that a server takes for a keystroke and its cursor. The editors of one document type in turn, and each
 * keystroke waits until all others have the previous one. No server can therefore combine keystrokes.
 */
final class Keystrokes {

    /* Every document ends at the same size, however many keystrokes are measured. */
    private static final int IN_A_DOCUMENT = 2_000;

    private final ServerProcess server;
    private int documents;

    Keystrokes(ServerProcess server) {
        this.server = server;
    }

    /** Types into new documents, and returns the nanoseconds for each keystroke. */
    long type(int editors, int keystrokes) throws InterruptedException {
        long used = 0;
        for (int typed = 0; typed < keystrokes; typed += IN_A_DOCUMENT) {
            used += fillDocument(editors, Math.min(IN_A_DOCUMENT, keystrokes - typed));
        }
        return used / keystrokes;
    }

    private long fillDocument(int editors, int keystrokes) throws InterruptedException {
        String name = "keystrokes-" + documents++;
        Semaphore arrivals = new Semaphore(0);
        List<Client> clients = new ArrayList<>();
        for (int id = 0; id < editors; id++) {
            clients.add(server.connect(id, name, due -> arrivals.release()).join());
        }
        long before = server.processorNanos();
        for (int typed = 0; typed < keystrokes; typed++) {
            clients.get(typed % editors).type(typed);
            if (!arrivals.tryAcquire(editors - 1, 2, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a keystroke has not arrived");
            }
        }
        long used = server.processorNanos() - before;
        clients.forEach(Client::close);
        return used;
    }
}
