// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.util.IO;
import org.jspecify.annotations.Nullable;

/** A selector of Jetty that tells whether its loop still runs, and that can be stopped if it does not. Jetty would wait for that loop forever. */
final class ProbedSelector extends ManagedSelector {

    private static final long STOPPING_SECONDS = 2;

    private volatile boolean hasAnswered = true;
    private volatile boolean isAbandoned;

    ProbedSelector(SelectorManager manager, int id) {
        super(manager, id);
    }

    /** Returns whether Jetty has given up this selector, as it does after any failure between two calls of {@code select}. */
    boolean isClosed() {
        Selector selector = getSelector();
        return selector == null || !selector.isOpen();
    }

    /** Returns whether the loop has answered since the last call, and asks it again. */
    boolean probe() {
        boolean before = hasAnswered;
        hasAnswered = false;
        submit(selector -> hasAnswered = true);
        return before;
    }

    /** Lets this selector stop without waiting for its loop. */
    void abandon() {
        isAbandoned = true;
    }

    @Override
    protected void doStop() throws Exception {
        CountDownLatch answer = new CountDownLatch(1);
        submit(selector -> answer.countDown());
        if (!isAbandoned && !isClosed() && answer.await(STOPPING_SECONDS, TimeUnit.SECONDS)) {
            super.doStop();
        } else {
            closeChannels(getSelector());
        }
    }

    private static void closeChannels(@Nullable Selector selector) {
        if (selector == null) {
            return;
        }
        try {
            for (SelectionKey key : List.copyOf(selector.keys())) {
                IO.close(key.channel());
            }
        } catch (ClosedSelectorException closedAlready) {
            // It has no keys then.
        }
        IO.close(selector);
    }
}
