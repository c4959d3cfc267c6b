// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.sync.Access;
import org.jspecify.annotations.Nullable;

/** One connection of a client: who is there, and when it is served. Thread-safe. */
final class Session implements SocketSession {

    static final int GOING_AWAY = 1001;
    private static final int VIOLATION = 1008;
    private static final int FAILED = 1011;

    private static final int HELLO_BYTES = Frame.MAX_TOKEN_BYTES + 64;
    private static final int TOKEN_TICKS = 30 * Rules.TICKS_A_SECOND;
    private static final int BEAT_TICKS = 15 * Rules.TICKS_A_SECOND;

    /* more is not handed to the socket, so that a small answer need not wait for a large one */
    private static final int QUEUED_BYTES = 1 << 20;

    final Allowance allowance;
    private final Hub hub;
    private final Handshake handshake;
    private final SocketConnection connection;
    private final Watches watches;
    private final Requests requests;

    /* null until the client is admitted */
    private volatile @Nullable DeviceKey key;
    private Rules.@Nullable User user;
    private String token = "";

    /* the tick at which the connection is closed unless a token has come; 0 while the token is valid */
    private volatile long tokenDueAt;
    private volatile long recheckAt;
    private volatile long beatAt;
    private volatile boolean isHeldUp;
    private volatile boolean isOver;

    private final Set<Watch> due = ConcurrentHashMap.newKeySet();
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger wakes = new AtomicInteger();

    Session(Hub hub, Handshake handshake, SocketConnection connection) {
        this.hub = hub;
        this.handshake = handshake;
        this.connection = connection;
        allowance = new Allowance(hub);
        watches = new Watches(hub, this);
        requests = new Requests(hub, this, watches);
        tokenDueAt = hub.now() + TOKEN_TICKS;
        recheckAt = hub.now() + hub.rules.recheckTicks();
        beatAt = hub.now() + BEAT_TICKS;
    }

    @Override
    public int maxMessageBytes() {
        return key == null ? HELLO_BYTES : hub.rules.maxMessageBytes();
    }

    @Override
    public void receive(byte[] message) {
        guarded(() -> {
            allowance.spend(message.length + Allowance.FRAME);
            if (message.length > maxMessageBytes()) {
                throw new Violation("a message may have " + maxMessageBytes() + " bytes");
            } else if (allowance.isIgnored()) {
                throw new Violation("the client sends too fast");
            } else if (connection.queuedBytes() > QUEUED_BYTES + hub.rules.maxWaitingBytes()) {
                throw new Violation("the client does not read its answers");
            }
            handle(Frames.decode(message));
            serve();
        });
    }

    private void handle(Frame frame) {
        if (key == null) {
            greet(frame);
        } else if (frame instanceof Frame.Token renewed && tokenDueAt != 0) {
            logIn(renewed.token());
        } else if (frame instanceof Frame.Sync sync) {
            allowance.spend(Allowance.REQUEST);
            requests.begin(sync);
        } else if (frame instanceof Frame.Watch watch) {
            if (connection.queuedBytes() > QUEUED_BYTES) { // a client watches before it asks for anything
                throw new Violation("the client does not read its answers");
            }
            allowance.spend((long) Allowance.NAME * watch.spaces().size());
            send(watches.compare(watch));
        } else if (frame instanceof Frame.Here here) {
            watches.visit(here);
        } else if (frame instanceof Frame.Leave leave) {
            watches.leave(leave.space());
        } else {
            throw new Violation("a frame is out of place");
        }
    }

    private void greet(Frame frame) {
        if (!(frame instanceof Frame.Hello hello)) {
            throw new Violation("the first frame is no greeting");
        } else if (hello.version() != Frame.VERSION) {
            throw new Violation("the server speaks version " + Frame.VERSION + " of the protocol, and the client "
                    + hello.version() + ": update the older one");
        }
        logIn(hello.token());
        hub.admit(user().name());
        key = hello.key();
        send(new Frame.Welcome(hub.rules.maxMessageBytes(), hub.rules.clock().millis()));
    }

    private void logIn(String newToken) {
        Rules.User found = hub.rules
                .users()
                .authenticate(newToken, handshake)
                .orElseThrow(() -> new Violation("the server does not accept the token"));
        setUser(found);
        token = newToken;
        tokenDueAt = 0;
    }

    private void setUser(Rules.User found) {
        if (user != null && !user.name().equals(found.name())) {
            throw new Violation("the token is that of another user");
        }
        user = found;
        watches.recheckSoon();
    }

    private void recheck() {
        recheckAt = hub.now() + hub.rules.recheckTicks();
        hub.rules.users().authenticate(token, handshake).ifPresentOrElse(this::setUser, () -> {
            tokenDueAt = hub.now() + TOKEN_TICKS;
            send(new Frame.Renew());
        });
    }

    /** Whether the token is valid, as far as the server knows. */
    boolean isLoggedIn() {
        return tokenDueAt == 0;
    }

    /** Asks the application what the user may do with a space now. */
    Access access(String space) {
        return space.equals(Secrets.SPACE) || !isLoggedIn()
                ? Access.NONE
                : Objects.requireNonNull(user().access().apply(space), "the access rule has returned null");
    }

    Rules.User user() {
        return Objects.requireNonNull(user);
    }

    DeviceKey key() {
        return Objects.requireNonNull(key);
    }

    void send(Frame frame) {
        byte[] bytes = Frames.encode(frame);
        allowance.spend(bytes.length);
        connection.send(bytes);
    }

    /** Whether the client may get more now. */
    boolean hasRoom() {
        return allowance.isLeft() && connection.queuedBytes() < QUEUED_BYTES;
    }

    void tick(long now) {
        if (!isLoggedIn() && now >= tokenDueAt) {
            end(VIOLATION, "the client has sent no valid token in time");
        } else if (isLoggedIn() && (isHeldUp || now >= beatAt || now >= recheckAt)) {
            wake();
        }
    }

    void recheckSoon() {
        recheckAt = 0;
        wake();
    }

    /** Serves a space soon. Takes no lock. */
    void wake(Watch watch) {
        if (due.add(watch)) {
            wake();
        }
    }

    /** Runs a step soon, under the monitor. Takes no lock. */
    void later(Runnable step) {
        steps.add(step);
        wake();
    }

    private void wake() {
        if (wakes.getAndIncrement() == 0) {
            hub.spaces.threads().connections.execute(this::work);
        }
    }

    private void work() {
        int seen = wakes.get();
        guarded(this::serve);
        if (wakes.addAndGet(-seen) > 0) {
            hub.spaces.threads().connections.execute(this::work);
        }
    }

    private void serve() {
        if (isLoggedIn() && hub.now() >= recheckAt) {
            recheck();
        }
        if (!isLoggedIn()) {
            return;
        }
        for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
            step.run();
        }
        if (hub.now() >= beatAt) {
            beat();
        }
        boolean isDone = requests.send();
        for (Watch watch : List.copyOf(due)) {
            due.remove(watch);
            if (!watches.serve(watch)) {
                due.add(watch);
                isDone = false;
            }
        }
        isHeldUp = !isDone;
    }

    private void beat() {
        beatAt = hub.now() + BEAT_TICKS;
        watches.repeatPresence();
        if (connection.queuedBytes() == 0) { // otherwise the time would be late, and the client hears from us anyway
            send(new Frame.Time(hub.rules.clock().millis()));
        }
    }

    private synchronized void guarded(Runnable work) {
        try {
            if (!isOver) {
                work.run();
            }
        } catch (Violation | CorruptDataException refusal) {
            end(VIOLATION, String.valueOf(refusal.getMessage()));
        } catch (RuntimeException | Error failure) {
            hub.failed("a client cannot be served now", failure);
            end(FAILED, "the server has failed");
        }
    }

    /** Closes the connection. Takes no lock. */
    void end(int code, String reason) {
        if (!isOver) {
            isOver = true;
            Hub.LOGGER.log(Level.DEBUG, "a client is disconnected: {0}", reason);
            connection.send(Frames.encode(new Frame.Bye(reason)));
            connection.close(code, reason);
        }
    }

    @Override
    public synchronized void closed() {
        isOver = true;
        hub.ended(this, key == null ? null : user().name());
        requests.close();
        watches.close();
    }
}
