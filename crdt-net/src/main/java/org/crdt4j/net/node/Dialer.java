// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Dials addresses, each on a thread of its own, which then becomes the reader of the connection. A dial that an error ends is no longer
 * {@linkplain #isDialing in progress}, so {@link Engine#recover} ends it as a failure. Thread-safe.
 */
final class Dialer {
    private static final String DIALING = "dialing or reading a connection";

    private static final class Dial {
        final PeerAddress seed;

        /** The thread, while it looks the address up or connects. */
        volatile @Nullable Thread connecting;

        Dial(PeerAddress seed) {
            this.seed = seed;
        }
    }

    private final Driver driver;
    private final Transport transport;
    private final LoopbackCheck loopback;
    private final Set<Dial> dials = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosing;

    Dialer(Driver driver, Transport transport, LoopbackCheck loopback) {
        this.driver = driver;
        this.transport = transport;
        this.loopback = loopback;
    }

    /** Begins a dial. If no thread can be started, the dial fails, and the address is dialed again after the usual pause. */
    void start(PeerAddress seed) {
        Dial dial = new Dial(seed);
        try {
            dials.add(dial);
            driver.startThread(DIALING, () -> run(dial));
        } catch (RuntimeException | OutOfMemoryError e) {
            dials.remove(dial);
            driver.log().defect("starting a thread to dial " + seed, e);
            driver.step((engine, now) -> engine.dialFailed(seed, now));
        }
    }

    private void run(Dial dial) {
        ConnectionThreads linkThreads;
        try {
            Transport.Connection connection = connect(dial);
            linkThreads = connection == null ? null : driver.connected(connection, dial.seed);
        } finally {
            dials.remove(dial);
        }
        if (linkThreads != null) {
            linkThreads.read();
        }
    }

    /* Returns null if the dial has ended without a connection. */
    private Transport.@Nullable Connection connect(Dial dial) {
        PeerAddress seed = dial.seed;
        NodeLog log = driver.log();
        dial.connecting = Thread.currentThread();
        try {
            if (isClosing) {
                return null;
            }
            List<PeerAddress> found = transport.lookUp(seed);
            loopback.dials(found);
            if (!found.equals(List.of(seed))
                    && !driver.stepFor((engine, now) -> engine.peers().leadsTo(seed, found, now))) {
                return null;
            }
            Transport.Connection connection =
                    transport.connect(seed, driver.config().timers().connect());
            log.formation().dialed(seed, null);
            return connection;
        } catch (IOException | RuntimeException e) {
            log.formation().dialed(seed, e);
            if (!isClosing) {
                log.unreachable(seed, e);
            }
            driver.step((engine, now) -> engine.peers().dialFailed(seed, DialFailure.of(e), now));
            return null;
        } finally {
            dial.connecting = null;
        }
    }

    /** Returns whether a thread dials an address, and has not given the result to the engine yet. */
    boolean isDialing(PeerAddress seed) {
        return dials.stream().anyMatch(dial -> dial.seed.equals(seed));
    }

    /** A lookup or a connection attempt ignores interruptions, so closing does not wait for these threads. The engine refuses their result. */
    boolean isConnecting(Thread thread) {
        return dials.stream().anyMatch(dial -> dial.connecting == thread);
    }

    /** Lets no further dial connect, and stops logging failed ones. */
    void beginClosing() {
        isClosing = true;
    }

    void interruptAll() {
        for (Dial dial : dials) {
            Thread thread = dial.connecting;
            if (thread != null) {
                thread.interrupt();
            }
        }
    }
}
