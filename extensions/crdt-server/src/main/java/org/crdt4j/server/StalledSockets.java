// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.lang.System.Logger.Level;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.spaces.threads.LogLimit;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.IO;

/**
 * Closes the WebSockets that Jetty no longer serves. If its parser lacks heap, and its handler for errors does too, Jetty leaves the socket open
 * and never reads it again. The page then still gets the edits of others and shows that it is synced, but its own edits are not stored.
 *
 * <p>A socket is stalled if its wire waits for Jetty, and no selector waits for the socket. A slow or silent peer is never the cause of that.
 * Thread-safe, with one round at a time.
 */
final class StalledSockets {

    /** A healthy socket is in that state while a thread reads or writes it, so the state has to last for so many rounds without progress. */
    static final int ROUNDS = 5;

    private static final class Watch {
        final EndPoint socket;
        long frames;
        long writes;
        int roundsUnread;
        int roundsUnwritten;

        Watch(EndPoint socket) {
            this.socket = socket;
        }
    }

    private final Map<JettyWire, Watch> open = new ConcurrentHashMap<>();
    private final LogLimit logLimit = new LogLimit();

    void add(JettyWire wire, EndPoint socket) {
        open.put(wire, new Watch(socket instanceof EndPoint.Wrapper tls ? tls.unwrap() : socket));
    }

    void remove(JettyWire wire) {
        open.remove(wire);
    }

    /** Takes one round. */
    void check(Collection<ProbedSelector> selectors) {
        open.forEach((wire, watch) -> {
            SelectableChannel channel = (SelectableChannel) watch.socket.getTransport();
            int awaited = awaitedOperations(channel, selectors);
            long frames = wire.frames();
            long writes = wire.writes();
            boolean isUnread = (wire.awaitsFrame() || !channel.isOpen()) && (awaited & SelectionKey.OP_READ) == 0;
            boolean isUnwritten = wire.isWriting() && (awaited & SelectionKey.OP_WRITE) == 0;
            watch.roundsUnread = isUnread && frames == watch.frames ? watch.roundsUnread + 1 : 0;
            watch.roundsUnwritten = isUnwritten && writes == watch.writes ? watch.roundsUnwritten + 1 : 0;
            watch.frames = frames;
            watch.writes = writes;
            if (Math.max(watch.roundsUnread, watch.roundsUnwritten) >= ROUNDS) {
                close(wire, watch.socket, channel);
            }
        });
    }

    private static int awaitedOperations(SelectableChannel channel, Collection<ProbedSelector> selectors) {
        for (ProbedSelector each : selectors) {
            Selector selector = each.getSelector();
            SelectionKey key = selector == null ? null : channel.keyFor(selector);
            try {
                if (key != null) {
                    return key.interestOps();
                }
            } catch (CancelledKeyException closed) {
                return 0;
            }
        }
        return 0;
    }

    /* Jetty may have begun to close the socket, and does not try that twice. */
    private void close(JettyWire wire, EndPoint socket, SelectableChannel channel) {
        boolean wasOpen = channel.isOpen();
        socket.close();
        IO.close(channel);
        wire.lost();
        open.remove(wire);
        if (wasOpen && logLimit.admits("stalled")) {
            Watchdog.LOGGER.log(
                    Level.WARNING,
                    "a socket is closed because the web server has stopped serving it, as it can after an OutOfMemoryError."
                            + " Its client reconnects, and sends again what was not stored");
        }
    }
}
