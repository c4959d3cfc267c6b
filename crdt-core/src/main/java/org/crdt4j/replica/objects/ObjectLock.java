// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets one thread at a time to an object: one that reads it without the replica's lock, or the one that holds that lock and may change the
 * object. What is guarded is a subclass, so a million objects need a million numbers for it, and no locks.
 *
 * <p>A reader has to do its work and leave: while it is in, it must wait for nothing else.
 */
public abstract class ObjectLock {

    /* 0 if nobody is in; else who is in, and whether anybody may be waiting. Whoever waits has said so before; so whoever leaves finds it
     * out, and wakes all who wait anywhere, who try again: waiting is rare. Only who holds the replica's lock writes WRITER, so to that thread it says "I am
     * in". */

    private static final int FREE = 0;
    private static final int READER = 1;
    private static final int WRITER = 2;
    private static final int AWAITED = 4;

    /* as a rule whoever is in leaves sooner than a thread could be put to sleep */
    private static final int SPINS = 200;

    private static final ReentrantLock WAITING = new ReentrantLock();
    private static final Condition LEFT = WAITING.newCondition();
    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(ObjectLock.class, "state", int.class);
        } catch (ReflectiveOperationException impossible) {
            throw new ExceptionInInitializerError(impossible);
        }
    }

    private volatile int state;

    /** Lets a reader in; false if somebody else has been in for a while. */
    final boolean enter() {
        return STATE.compareAndSet(this, FREE, READER) || enterSoon(READER);
    }

    /**
     * Lets the thread in that holds the replica's lock, as soon as no reader is.
     *
     * @return false if it was in already
     */
    final boolean close() {
        while (!STATE.compareAndSet(this, FREE, WRITER)) {
            if (isClosed()) {
                return false;
            }
            if (enterSoon(WRITER)) {
                return true;
            }
            awaitLeave();
        }
        return true;
    }

    /** Whether somebody is in who may change the object. */
    final boolean isClosed() {
        return (state & WRITER) != 0;
    }

    private boolean enterSoon(int who) {
        for (int spin = 0; spin < SPINS; spin++) {
            if (state == FREE && STATE.compareAndSet(this, FREE, who)) {
                return true;
            }
        }
        return false;
    }

    /** Whoever is in leaves. */
    final void leave() {
        if (((int) STATE.getAndSet(this, FREE) & AWAITED) != 0) {
            WAITING.lock();
            try {
                LEFT.signalAll();
            } finally {
                WAITING.unlock();
            }
        }
    }

    /** Waits until whoever is in leaves; somebody else may come in before the caller does. */
    final void awaitLeave() {
        WAITING.lock();
        try {
            int now = state;
            while (now != FREE && STATE.compareAndSet(this, now, now | AWAITED)) {
                LEFT.awaitUninterruptibly();
                now = state;
            }
        } finally {
            WAITING.unlock();
        }
    }
}
