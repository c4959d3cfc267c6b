// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Blocks the callbacks that come to it until it is opened. Thread-safe. */
final class Gate {
    private final Thread owner = Thread.currentThread();
    private final Set<Integer> arrived = ConcurrentHashMap.newKeySet();
    private boolean isOpen;

    /** Blocks on a monitor, which no pool of threads can notice as it notices the wait for a future. */
    synchronized void block(int callback) {
        if (Thread.currentThread() != owner) { // a future that is complete already calls back at once
            arrived.add(callback);
            while (!isOpen) {
                try {
                    wait();
                } catch (InterruptedException interruption) {
                    Reports.surprise("a blocked callback", interruption);
                }
            }
        }
    }

    boolean hasArrived(int callback) {
        return arrived.contains(callback);
    }

    synchronized void open() {
        isOpen = true;
        notifyAll();
    }
}
