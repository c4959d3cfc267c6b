// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

/** The rate of one connection, in bytes. Work that is no bytes has a price in bytes. Thread-safe. */
final class Allowance {

    static final int FRAME = 512;
    static final int REQUEST = 2 << 10;
    static final int NAME = 128;
    static final int SIGNAL = 16 << 10;

    private static final int SAVED_SECONDS = 4;

    /* what a client may send without waiting for answers, beside its largest message and its names */
    private static final long IN_FLIGHT = 4 << 20;

    private final Hub hub;
    private final long perTick;
    private final long most;
    private final long mostDebt;
    private long balance;
    private long countedAt;

    Allowance(Hub hub) {
        this.hub = hub;
        EndpointSettings rules = hub.rules;
        perTick = Math.max(1, rules.bytesPerSecond() / EndpointSettings.TICKS_A_SECOND);
        most = SAVED_SECONDS * rules.bytesPerSecond();
        mostDebt = IN_FLIGHT + 2L * rules.maxMessageBytes() + (long) NAME * rules.maxSpaces();
        balance = most;
        countedAt = hub.now();
    }

    synchronized void spend(long bytes) {
        balance = balance() - bytes;
    }

    /** Takes up to what is left, for work that the client could not foresee. */
    synchronized void spendAtMost(long bytes) {
        spend(Math.min(bytes, Math.max(0, balance())));
    }

    /** Whether the client gets answers now. One that waits for them is slowed down by this alone. */
    boolean isLeft() {
        return balance() > 0;
    }

    /** Whether the client goes on sending although it gets no answers. */
    boolean isIgnored() {
        return balance() < -mostDebt;
    }

    private synchronized long balance() {
        long now = hub.now();
        balance = Math.min(most, balance + Math.min(now - countedAt, (most - balance) / perTick + 1) * perTick);
        countedAt = now;
        return balance;
    }
}
