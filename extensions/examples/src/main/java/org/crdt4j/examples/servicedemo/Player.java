// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Plays the traffic in real time, and sends the letters of the outbox once a second. */
final class Player implements AutoCloseable {

    private static final Logger LOGGER = System.getLogger(Player.class.getName());

    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);

    void start(TwoNodes nodes, Traffic traffic) {
        Future<?> unused = timer.scheduleWithFixedDelay(() -> nodes.play(traffic), 0, 1, TimeUnit.SECONDS);
        unused = timer.scheduleWithFixedDelay(() -> sendLetters(nodes), 1, 1, TimeUnit.SECONDS);
    }

    private static void sendLetters(TwoNodes nodes) {
        try {
            nodes.sendLetters();
        } catch (SQLException failure) {
            LOGGER.log(Level.WARNING, "the mailer has failed, and will try again", failure);
        }
    }

    @Override
    public void close() {
        timer.shutdown();
        try {
            boolean _ = timer.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
