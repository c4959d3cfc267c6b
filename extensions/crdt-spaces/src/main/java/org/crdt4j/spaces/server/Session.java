// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.protocol.Capability;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.link.QueuedSession;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a client: its user, and when it is served. Its queue owns the state, including the watches and the requests. Methods that
 * other threads may call say so.
 */
final class Session implements QueuedSession {

    private static final int GOING_AWAY = 1001;
    private static final int VIOLATION = 1008;
    private static final int FAILED = 1011;
    private static final int RECONNECT = 1012;

    /* Clients before 2.0.0 tell the kind of a goodbye by the beginning of its sentence, so the sentences stay as they are. */
    private static final SyncReason CLOSING = new SyncReason(Kind.NO_NETWORK, "the server is closing");

    /* With this kind a client connects again, and does not ask its user to log in. */
    private static final SyncReason LOGIN_IS_DUE =
            new SyncReason(Kind.NO_NETWORK, "the server is closing the connection to check the login again");

    private static final int HELLO_BYTES = Frame.MAX_TOKEN_BYTES + 64;
    private static final int TOKEN_TICKS = 30 * EndpointSettings.TICKS_A_SECOND;
    private static final int BEAT_TICKS = 15 * EndpointSettings.TICKS_A_SECOND;

    private static final CompletableFuture<Void> TAKEN = CompletableFuture.completedFuture(null);

    /* The socket gets at most this much, so that a small answer need not wait for a large one. */
    static final int QUEUED_BYTES = 1 << 20;

    final Allowance allowance;
    final Listing listing;
    final Watches watches;
    final Delays delays;
    final Steps steps;

    /** Closes the connection because a lack of heap may have lost a message or a step. Any thread may run it, and it needs no heap. */
    final Runnable abort;

    private final Hub hub;
    private final HandshakeLogin login;
    private final SocketConnection connection;
    private final Requests requests;

    private final SerialQueue queue;
    private final Runnable serveSoon;
    private final Runnable recheckSoon;

    /* The spaces that have to be served. Any thread adds to it, so many hints for one space cost one entry. */
    private final Set<Watch> due = ConcurrentHashMap.newKeySet();

    private volatile EndpointSettings.@Nullable User user;
    private String token = "";

    /* null until the client has announced them; a client of release 0.3.0 never does */
    private volatile @Nullable Set<Capability> capabilities;
    private ClassLayouts describedClasses = ClassLayouts.NONE;

    /* the space for which the client has announced that its next upload has only what the server has lost */
    private @Nullable String bringsBack;
    /* the same for an upload that is made of a state */
    private @Nullable String ofState;
    private Frame.@Nullable Linked linked;
    private Frame.@Nullable Slice slice;
    private CompletableFuture<Void> messageTaken = TAKEN;
    private long recheckAt;
    private long beatAt;

    /* Whether the next message has begun to arrive in parts before the end of the login. The thread of the web server owns it. */
    private boolean hasBegunInTime;

    /* The following fields are also read by the web server and the timer, which must not wait for the application. */

    /* The messages that have begun in that way and are not handled yet, and whether an upload is waiting for its answer. */
    private final AtomicInteger arriving = new AtomicInteger();
    private volatile boolean isStoring;

    /* null until the client is admitted */
    private volatile @Nullable DeviceKey key;

    /* the tick at which the connection is closed unless a token has come; 0 while the token is valid */
    private volatile long tokenDueAt;

    /* the tick from which there is work without a message or a hint */
    private volatile long serveAt;
    private volatile boolean isOver;

    /* whether the web server has said that the connection is closed */
    private volatile boolean isClosed;

    /* completes when the web server no longer has to wait for this session */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    Session(Hub hub, Handshake handshake, SocketConnection connection) {
        this.hub = hub;
        this.login = new HandshakeLogin(hub, handshake);
        this.connection = connection;
        queue = SerialQueue.on(hub.spaces.threads().connections, this::repair);
        abort = queue::requestRepair;
        serveSoon = coalescing(() -> {});
        recheckSoon = coalescing(() -> recheckAt = 0);
        allowance = new Allowance(hub);
        listing = new Listing(hub, this);
        delays = new Delays(frame -> connection.send(Frames.encode(frame)));
        steps = new Steps(hub);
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
    public void messageBegins() {
        hasBegunInTime = key != null && !login.hasEnded();
        if (hasBegunInTime) {
            arriving.incrementAndGet();
        }
    }

    @Override
    public void receive(byte[] message) {
        queue.runAndWait(taking(message, message.length));
    }

    /* No message is quick, since nearly all call the authenticator or the access rule. */
    @Override
    public CompletableFuture<Void> enqueue(byte[] message, boolean mayRunHere) {
        Runnable taking = taking(message, 0);
        return TAKEN.thenComposeAsync(
                unused -> {
                    messageTaken = TAKEN;
                    taking.run();
                    return messageTaken;
                },
                queue);
    }

    /* A message that begins after the end of the login is dropped. The client repeats it on its next connection. */
    private Runnable taking(byte[] message, int uncountedBytes) {
        boolean isCounted = hasBegunInTime;
        hasBegunInTime = false;
        Runnable step = isCounted || !login.hasEnded() ? () -> take(message, uncountedBytes) : () -> {};
        return () -> {
            runAndServe(step);
            if (isCounted) {
                arriving.decrementAndGet();
            }
        };
    }

    /** Lets the message that is being handled count as unhandled until a future completes. */
    void keepMessageUntil(CompletableFuture<Void> taken) {
        messageTaken = taken;
    }

    /* A web server that enqueues a message counts its bytes until it is taken. One that calls receive does not. */
    private void take(byte[] message, int uncountedBytes) {
        allowance.spend(message.length + Allowance.FRAME);
        if (message.length > maxMessageBytes()) {
            throw new Violation(Kind.LIMIT, "a message may have " + maxMessageBytes() + " bytes");
        } else if (allowance.isIgnored()) {
            throw new Violation(Kind.LIMIT, "the client sends too fast");
        } else if (connection.queuedBytes() > QUEUED_BYTES + hub.rules.maxWaitingBytes()) {
            throw new Violation("the client does not read its answers");
        }
        handle(Frames.decode(message), uncountedBytes);
    }

    private void handle(Frame frame, int uncountedBytes) {
        Set<Capability> announced = capabilities == null ? Capability.announcedBy(frame) : null;
        if (key == null) {
            greet(frame);
        } else if (announced != null) {
            capabilities = announced;
            describeClasses(hub.spaces.classes()::lastKnown);
            send(new Frame.Offer(offered(), user().name()));
        } else if (frame instanceof Frame.Token renewed && tokenDueAt != 0) {
            logIn(renewed.token());
        } else if (frame instanceof Frame.Sync sync) {
            allowance.spend(Allowance.REQUEST);
            requests.begin(sync, uncountedBytes);
        } else if (frame instanceof Frame.Watch watch) {
            if (connection.queuedBytes() > QUEUED_BYTES) { // a client watches before it asks for anything
                throw new Violation("the client does not read its answers");
            }
            allowance.spend((long) Allowance.NAME * watch.spaces().size());
            send(watches.compare(watch));
        } else if (frame instanceof Frame.ListSpaces request) {
            allowance.spend(Allowance.REQUEST);
            listing.ask(request);
        } else if (frame instanceof Frame.Here here) {
            watches.visit(here);
        } else if (frame instanceof Frame.Held held) {
            requests.expect(held);
        } else if (frame instanceof Frame.BringsBack lost) {
            bringsBack = lost.space();
        } else if (frame instanceof Frame.OfState state) {
            ofState = state.space();
        } else if (frame instanceof Frame.Linked objects) {
            linked = objects;
        } else if (frame instanceof Frame.Slice next) {
            slice = next;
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
        EndpointSettings.User found = authenticate(newToken)
                .orElseThrow(() -> new Violation(Kind.LOGIN_NEEDED, "the server does not accept the token"));
        setUser(found);
        token = newToken;
        tokenDueAt = 0;
    }

    private Optional<EndpointSettings.User> authenticate(String shown) {
        return ApplicationCode.call(() -> hub.rules.users().authenticate(shown, login.handshake()));
    }

    private void setUser(EndpointSettings.User found) {
        if (user != null && !user.name().equals(found.name())) {
            throw new Violation(Kind.OTHER_USER, "the token is that of another user");
        }
        user = found;
        watches.recheckAll();
        listing.refresh();
    }

    private void recheck() {
        recheckAt = hub.now() + hub.rules.recheckTicks();
        authenticate(token).ifPresentOrElse(this::setUser, () -> {
            tokenDueAt = hub.now() + TOKEN_TICKS;
            send(new Frame.Renew());
        });
    }

    private Set<Capability> offered() {
        Set<Capability> offered = Capability.all();
        if (user().rule() == null) {
            offered.remove(Capability.RULE);
        }
        return offered;
    }

    /** Returns whether the client has announced that the request which has just come has only what the server has lost. */
    boolean takeBringsBack(String space) {
        boolean isAnnounced = space.equals(bringsBack);
        bringsBack = null;
        return isAnnounced;
    }

    /** Returns whether the upload of the request which has just come is known to have the changes as they were made. */
    boolean takeAsMade(String space) {
        boolean isOfState = space.equals(ofState);
        ofState = null;
        return supports(Capability.RULE) && !isOfState;
    }

    /** Returns the {@linkplain Frame.Linked linked objects} of the request which has just come; null if the client has not named them. */
    @Nullable
    List<List<String>> takeLinked(String space) {
        Frame.Linked announced = linked;
        linked = null;
        return announced != null && announced.space().equals(space) ? announced.objects() : null;
    }

    /** Returns which slice of its upload the request that has just come has; null if it has all of it. */
    Frame.@Nullable Slice takeSlice(Frame.Sync sync) {
        Frame.Slice announced = slice;
        slice = null;
        if (announced == null || !announced.space().equals(sync.space())) {
            return null;
        } else if (sync.upload().length > announced.totalBytes() - announced.offset()) {
            throw new Violation("a slice goes beyond its upload");
        }
        return announced;
    }

    /** Whether the client has announced a capability. It does so before its first request. */
    boolean supports(Capability capability) {
        return capabilities != null && capabilities.contains(capability);
    }

    /** Tells the client why its open request for a space is delayed, or will be refused or declined. Release 0.3.0 gets nothing. */
    void explain(String space, SyncReason reason) {
        if (supports(Capability.REASONS)) {
            send(new Frame.Reason(space, reason));
        }
    }

    /** Counts and logs that a request for a space is refused or declined. */
    void count(String space, SyncReason reason) {
        hub.refusals.add(user().name(), space, reason);
    }

    /** Whether the token is valid, as far as the server knows. */
    boolean isLoggedIn() {
        return tokenDueAt == 0;
    }

    /** Asks the application what the user may do with a space now. Throws a {@link Violation} if the connection is closed. */
    Access access(String space) {
        if (isOver) { // one task may ask about thousands of spaces
            throw new Violation("the connection is closed");
        }
        return space.equals(Secrets.SPACE) || !isLoggedIn()
                ? Access.NONE
                : Objects.requireNonNull(
                        ApplicationCode.call(() -> user().access().apply(space)), "the access rule has returned null");
    }

    EndpointSettings.User user() {
        return Objects.requireNonNull(user);
    }

    DeviceKey key() {
        return Objects.requireNonNull(key);
    }

    private void describeClasses(Supplier<ClassLayouts> source) {
        ClassLayouts classes = supports(Capability.CLASSES) ? source.get() : describedClasses;
        if (!classes.equals(describedClasses)) {
            send(new Frame.Classes(classes));
        }
        describedClasses = classes;
    }

    /** Sends a frame. Thread-safe, except for a state. */
    void send(Frame frame) {
        if (login.hasEnded() && !maySendAfterTheLogin(frame)) {
            return;
        }
        if (frame instanceof Frame.State) { // it may have values of a class that another server has introduced
            describeClasses(hub.spaces.classes()::current);
        }
        byte[] bytes = Frames.encode(frame);
        allowance.spend(bytes.length);
        connection.send(bytes);
    }

    /* An answer that has changes of others is not sent. The client learns on its next connection that its upload is stored. */
    private static boolean maySendAfterTheLogin(Frame frame) {
        return frame instanceof Frame.Time
                || frame instanceof Frame.Renew
                || frame instanceof Frame.Classes
                || frame instanceof Frame.Reason
                || frame instanceof Frame.Refused
                || frame instanceof Frame.Kept
                || frame instanceof Frame.Declined
                || (frame instanceof Frame.State state && state.totalBytes() == 0);
    }

    /** Whether the socket has taken nearly all that was sent. */
    boolean isDrained() {
        return connection.queuedBytes() <= Delivery.SMALL_BYTES;
    }

    /** Whether the client may get more now. */
    boolean hasRoom() {
        return allowance.isLeft() && connection.queuedBytes() < QUEUED_BYTES;
    }

    /** Starts the work that has become due. Thread-safe. */
    void tick(long now) {
        endWithTheLogin();
        long deadline = tokenDueAt;
        if (deadline != 0 && now >= deadline) {
            refuse(null, new SyncReason(Kind.LOGIN_NEEDED, "the client has sent no valid token in time"));
        } else if (deadline == 0 && now >= serveAt) {
            serveSoon.run();
        }
        delays.tick(now);
        steps.tick(now);
    }

    /* An upload that takes longer than a login lasts would otherwise start again on each connection. */
    private void endWithTheLogin() {
        if (login.hasEnded() && !((arriving.get() > 0 || isStoring) && login.letsUploadsFinish())) {
            end(RECONNECT, LOGIN_IS_DUE);
        }
    }

    /** Checks the token and the access to all spaces again. Thread-safe. */
    void recheckSoon() {
        recheckSoon.run();
    }

    /** Serves a space soon. Thread-safe. */
    void wake(Watch watch) {
        if (due.add(watch)) {
            serveSoon.run();
        }
    }

    /** Serves a space at the end of the present task. */
    void markDue(Watch watch) {
        due.add(watch);
    }

    /** Runs a step in the queue, or the other one if the connection is closed. An idle queue runs it on the calling thread. Thread-safe. */
    void executeHereIfIdle(Runnable step, Runnable otherwise) {
        queue.executeHereIfIdle(() -> {
            if (isOver) {
                otherwise.run();
            } else {
                runAndServe(step);
            }
        });
    }

    /** Returns a trigger, for any thread, that adds a step to the queue unless it is waiting there already. */
    Runnable coalescing(Runnable step) {
        return queue.coalescing(() -> runAndServe(step));
    }

    private void serve() {
        if (isLoggedIn() && hub.now() >= recheckAt) {
            recheck();
        }
        if (!isLoggedIn()) {
            return;
        }
        if (hub.now() >= beatAt) {
            beat();
        }
        boolean isDone = requests.send();
        isDone &= listing.serve();
        for (Watch watch : List.copyOf(due)) {
            due.remove(watch);
            if (!watches.serve(watch)) {
                due.add(watch);
                isDone = false;
            }
        }
        serveAt = isDone ? Math.min(beatAt, recheckAt) : 0;
    }

    private void beat() {
        beatAt = hub.now() + BEAT_TICKS;
        watches.recheckPresence();
        if (connection.queuedBytes() == 0) { // otherwise the time would be late, and the client hears from us anyway
            send(new Frame.Time(hub.rules.clock().millis()));
        }
    }

    private void runAndServe(Runnable step) {
        try {
            endWithTheLogin(); // the timer may be late
            if (!isOver) {
                step.run();
                serve();
                isStoring = requests.hasUpload();
            }
        } catch (Violation | CorruptDataException refusal) {
            Kind kind = refusal instanceof Violation violation ? violation.kind : Kind.OTHER;
            refuse(user == null ? null : user.name(), new SyncReason(kind, String.valueOf(refusal.getMessage())));
        } catch (Throwable failure) {
            hub.failed("a client cannot be served now", failure);
            SyncReason reason = new SyncReason(Kind.SERVER_CANNOT_STORE, "the server has failed");
            end(FAILED, reason);
            hub.refusals.add(user == null ? null : user.name(), null, reason);
        }
    }

    private void refuse(@Nullable String userName, SyncReason reason) {
        if (!isOver) {
            hub.refusals.add(userName, null, reason);
            end(VIOLATION, reason);
        }
    }

    /** Closes the connection because the endpoint is closed. Thread-safe. */
    void endWithTheEndpoint() {
        end(GOING_AWAY, CLOSING);
    }

    /* Any thread may close the connection, also while the queue waits for the application. */
    private void end(int code, SyncReason reason) {
        if (!isOver) {
            isOver = true;
            try {
                Hub.LOGGER.log(Level.DEBUG, "a client is disconnected: {0}", reason.message());
                connection.send(Frames.encode(new Frame.Bye(reason.message())));
                connection.send(Frames.encode(new Frame.ByeKind(reason.kind())));
                connection.close(code, reason.message());
            } catch (Error failure) {
                abort.run();
                Shortage.rethrowOthers(failure);
            }
        }
    }

    /* The client connects again, and asks for all that has no answer. */
    private void repair() {
        isOver = true;
        if (isClosed) {
            release();
            ended.complete(null);
        } else {
            connection.close(FAILED, "the server has failed");
        }
    }

    @Override
    public void closed() {
        isClosed = true;
        queue.runAndWait(this::release);
    }

    @Override
    public CompletableFuture<Void> enqueueClose() {
        isClosed = true;
        Shortage.whenDone(
                queue.submit(this::release, true),
                (done, failure) -> {
                    if (Shortage.isCauseOf(failure)) {
                        abort.run();
                    } else {
                        ended.complete(null);
                    }
                },
                abort);
        return ended;
    }

    /* The client asks again for all that has no answer, so nothing is lost. */
    @Override
    public void serverStops() {
        isOver = true;
        ended.complete(null);
    }

    private void release() {
        isOver = true;
        hub.ended(this, key == null ? null : user().name());
        requests.close();
        watches.close();
    }
}
