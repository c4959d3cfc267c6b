// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/** Jetty's connector with an acceptor that survives a lack of heap, and with what the {@link Watchdog} needs to know of its threads. */
final class WatchedConnector extends ServerConnector {

    /* The first use of a literal needs heap. */
    private final String accepting = "accepting a connection";

    private final ThreadFailure failure;

    /* the sockets that are accepted, and that no selector has taken yet */
    private final Set<SelectableChannel> arriving = ConcurrentHashMap.newKeySet();

    private volatile boolean isInAccept;
    private volatile boolean hasEnteredAccept = true;

    WatchedConnector(
            Server server,
            SslContextFactory.@Nullable Server tls,
            ThreadFailure failure,
            ConnectionFactory... factories) {
        super(server, tls, factories);
        this.failure = failure;
        getSelectorManager().addEventListener(new Arriving());
    }

    @Override
    protected SelectorManager newSelectorManager(Executor executor, Scheduler scheduler, int selectors) {
        return new ServerConnectorManager(executor, scheduler, selectors) {
            @Override
            protected ManagedSelector newSelector(int id) {
                return new ProbedSelector(this, id);
            }
        };
    }

    @Override
    public void accept(int acceptor) throws IOException {
        isInAccept = true;
        hasEnteredAccept = true;
        try {
            super.accept(acceptor);
        } finally {
            isInAccept = false;
        }
    }

    /* Jetty logs the failure, and the acceptor ends if that lacks heap too. */
    @Override
    protected boolean handleAcceptFailure(Throwable thrown) {
        if (!(thrown instanceof Error)) {
            return super.handleAcceptFailure(thrown);
        }
        failure.survived(accepting, thrown);
        Shortage.pause(0);
        return isRunning();
    }

    Collection<ProbedSelector> selectors() {
        return getSelectorManager().getBeans(ProbedSelector.class);
    }

    /** Returns whether the port or a selector is closed, which Jetty never undoes. */
    boolean isBroken() {
        return !isOpen() || selectors().stream().anyMatch(ProbedSelector::isClosed);
    }

    /** Returns whether work waits for a thread. A socket that is not served may then only be waiting for its turn. */
    boolean lacksThreads() {
        return getExecutor() instanceof QueuedThreadPool pool && pool.getQueueSize() > 0;
    }

    /** Returns whether the acceptor and all selectors have shown a sign of life since the last call. */
    boolean probe() {
        boolean isAlive = isInAccept || hasEnteredAccept;
        hasEnteredAccept = false;
        for (ProbedSelector selector : selectors()) {
            isAlive &= selector.probe();
        }
        return isAlive;
    }

    /** Closes all sockets, and listens on a port with a new acceptor and new selectors. This may be repeated after a failure. */
    void restartOn(int port) throws Exception {
        setPort(port);
        close(); // first, so that no further socket goes to a dead selector
        for (EndPoint socket : getConnectedEndPoints()) {
            socket.close();
        }
        arriving.forEach(IO::close);
        arriving.clear();
        selectors().forEach(ProbedSelector::abandon);
        stop();
        start();
    }

    private final class Arriving implements SelectorManager.AcceptListener {

        @Override
        public void onAccepting(SelectableChannel channel) {
            arriving.add(channel);
        }

        @Override
        public void onAccepted(SelectableChannel channel) {
            arriving.remove(channel);
        }

        @Override
        public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
            arriving.remove(channel);
        }
    }
}
