// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.security.Principal;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.crdt4j.platform.Clocks;
import org.crdt4j.spaces.server.EndpointSettings;
import org.crdt4j.spaces.server.Hub;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * Serves spaces to {@linkplain SpacesBuilder#server clients}. Give it to the embedded server or to a {@link
 * org.crdt4j.spaces.servlet.SocketServlet}. Any number of servers may serve the same store.
 *
 * <pre>{@code
 * SpaceEndpoint endpoint = SpaceEndpoint.builder(
 *                 spaces,
 *                 (token, handshake) -> logins.userOf(token),
 *                 (user, space) -> space.equals("user/" + user) ? Access.WRITE : Access.NONE)
 *         .build();
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class SpaceEndpoint implements SocketEndpoint, AutoCloseable {

    private final Hub hub;

    private SpaceEndpoint(Hub hub) {
        this.hub = hub;
    }

    /**
     * Returns a builder.
     *
     * @param users identifies the user of a client
     * @param access says what a user may do with the space of a name. It is asked for each request, and again before an answer that has
     *     changes is sent. It is called from several threads, and that connection waits meanwhile. If it throws, the client tries again later
     * @param <U> a {@code String} or a {@link Principal}; for another class, set {@link Builder#userName}
     */
    public static <U> Builder<U> builder(
            Spaces spaces, Authenticator<U> users, BiFunction<? super U, String, Access> access) {
        return new Builder<>(spaces.engine, users, access);
    }

    @Override
    public SocketSession open(Handshake handshake, SocketConnection connection) {
        return hub.open(handshake, connection);
    }

    @Override
    public void tick() {
        hub.tick();
    }

    /**
     * Lets the clients of all servers learn that access to a space was granted or revoked. The request is stored in the background, so a
     * server without notifications finds it within {@link SpacesBuilder#pollEvery}. A revoked user gets no more changes even without this call, but keeps
     * the space until its next change or {@linkplain Builder#recheckEvery check}. For that reason, this method does not wait for the
     * store, and a failure of the store is only logged.
     */
    public void accessChanged(String space) {
        hub.accessChanged(Store.checkName(space));
    }

    /**
     * Checks the tokens and the access of all clients of this server again. After a logout, this ends the connections that the authenticator
     * then turns away. The principal of a handshake stays as it was when its socket was opened. The other servers follow at their next
     * {@linkplain Builder#recheckEvery check}.
     */
    public void accessChanged() {
        hub.accessChanged();
    }

    /**
     * Lets the devices of a user learn at once, at all servers, that the {@linkplain Builder#spacesOf list of their spaces} has changed.
     * Without this call they learn it at the next {@linkplain Builder#recheckEvery check}.
     *
     * @param user the {@linkplain Builder#userName name} of the user
     */
    public void spacesChanged(String user) {
        hub.spacesChanged(Store.checkName(user));
    }

    /** {@return the number of open connections} */
    public int connections() {
        return hub.connections();
    }

    /**
     * Returns how many requests and connections this endpoint has refused since it was built, for each kind of reason. Each refusal is also
     * logged to {@code org.crdt4j.spaces}: one of each kind in a minute as a warning, and the others at the level {@code DEBUG}.
     *
     * @return an unmodifiable map with all kinds, including those that have not occurred
     */
    public Map<SyncReason.Kind, Long> refusals() {
        return hub.refusals();
    }

    /** Closes all connections. The spaces stay open. */
    @Override
    public void close() {
        hub.close();
    }

    /**
     * Builds a {@link SpaceEndpoint}. The default limits are above what real clients need.
     *
     * @param <U> the application's class for a user
     */
    public static final class Builder<U> {

        private static final int LEAST_BYTES = 64 << 10;
        private static final long MOST_BYTES = 1L << 50;

        private final Engine engine;
        private final Authenticator<U> users;
        private final BiFunction<? super U, String, Access> access;
        private final List<UploadRule<? super U>> uploadRules = new ArrayList<>();
        private Function<? super U, String> names = Builder::nameOf;
        private @Nullable Function<? super U, ? extends Collection<String>> lists;
        private Clock clock = Clock.systemUTC();
        private Duration recheck = Duration.ofMinutes(1);
        private int maxMessageBytes = 16 << 20;
        private long bytesPerSecond = 8 << 20;
        private int maxSpaces = 20_000;
        private int maxUserConnections = 1_000;
        private long maxWaitingBytes = 16 << 20;
        private long maxSpaceBytes;

        private Builder(Engine engine, Authenticator<U> users, BiFunction<? super U, String, Access> access) {
            if (engine.client != null) {
                throw new IllegalArgumentException("these spaces are a client, so they cannot serve others");
            }
            this.engine = engine;
            this.users = Objects.requireNonNull(users, "users");
            this.access = Objects.requireNonNull(access, "access");
            maxSpaceBytes = engine.settings.budget().memory();
        }

        /* not toString(), which may have secrets */
        private static String nameOf(Object user) {
            if (user instanceof Principal principal) {
                return principal.getName();
            } else if (user instanceof String name) {
                return name;
            }
            throw new IllegalStateException(
                    "the name of a " + user.getClass().getName() + " is unknown: set userName(...)");
        }

        /** Sets the name under which a user appears in the history and to other users; 1 to 200 characters. */
        public Builder<U> userName(Function<? super U, String> name) {
            names = Objects.requireNonNull(name, "name");
            return this;
        }

        /**
         * Sets which spaces a user has. The devices of the user synchronise these spaces, and show them in {@link Spaces#mySpaces}. The list
         * grants no access, and only the access rule takes a space from a device.
         *
         * @param list is asked when a client connects, at each {@linkplain #recheckEvery check} and after {@link #spacesChanged}. It may
         *     block, which delays only that connection. If it throws, the device keeps its list, and the function is asked again
         */
        public Builder<U> spacesOf(Function<? super U, ? extends Collection<String>> list) {
            lists = Objects.requireNonNull(list, "list");
            return this;
        }

        /** Adds a rule for the content of uploads. The rules are asked in the order in which they were added, and the first refusal counts. */
        public Builder<U> rule(UploadRule<? super U> rule) {
            uploadRules.add(Objects.requireNonNull(rule, "rule"));
            return this;
        }

        private static <U> Verdict firstRefusal(List<UploadRule<? super U>> rules, U user, Upload upload) {
            for (UploadRule<? super U> rule : rules) {
                Verdict verdict = Objects.requireNonNull(rule.check(user, upload), "the verdict of a rule");
                if (verdict.refusal().isPresent()) {
                    return verdict;
                }
            }
            return Verdict.accept();
        }

        /** Sets how often the token and the access of each client are checked without a cause; every minute by default. */
        public Builder<U> recheckEvery(Duration interval) {
            recheck = SpacesBuilder.positive(interval, "recheckEvery");
            return this;
        }

        /**
         * Sets the size of a message, 16 MiB by default. Clients divide larger uploads, but hold back a single value of that size.
         *
         * <p>The server applies a larger transaction when all its bytes have arrived. It keeps them in its heap until then, also for 15
         * minutes after a connection has broken, so that the device can go on. All such transactions share 15 % of the heap; beyond
         * that, the later ones try again.
         *
         * <p>The messages of all clients share parts of the heap. Uploads above 16 KiB that are being checked and stored get a sixteenth,
         * and those above 512 KiB a quarter; further ones wait for their turn. Messages above 64 KiB that are arriving or waiting get a
         * quarter; beyond that, the device connects again later. Requests above 16 KiB that wait behind your own adapter of
         * {@code SocketSession} get a sixteenth, and those above 512 KiB a quarter; beyond that, the device tries again later.
         */
        public Builder<U> maxMessageBytes(int bytes) {
            maxMessageBytes = (int) checked(bytes, "maxMessageBytes");
            return this;
        }

        /** Sets the rate of a connection, in both directions together; 8 MiB by default. A faster client has to wait for its answers. */
        public Builder<U> bytesPerSecond(long bytes) {
            bytesPerSecond = checked(bytes, "bytesPerSecond");
            return this;
        }

        /**
         * Sets how many spaces with content a connection may synchronise, 20,000 by default. Further ones stay offline.
         * With its empty and deleted spaces, a connection may have 20,000 more.
         */
        public Builder<U> maxSpaces(int spaces) {
            maxSpaces = Spaces.checkLimit(spaces);
            return this;
        }

        /** Sets how many connections a user may have to this endpoint, 1,000 by default. Further clients stay offline, and keep trying. */
        public Builder<U> maxUserConnections(int connections) {
            maxUserConnections = Spaces.checkLimit(connections);
            return this;
        }

        /**
         * Sets the size of the answers that may wait for one connection, 16 MiB by default. A single answer may be larger.
         *
         * <p>The downloads of all connections have a budget of half the {@linkplain SpacesBuilder#memory memory} of the spaces, and at least of
         * this size. While it is used up, they wait for their turn:
         *
         * <ul>
         *   <li>Answers of up to 64 KiB never wait for a turn, and downloads of up to 2 MiB do not wait for larger ones.
         *   <li>While others wait, a turn lasts 30 seconds, and the client then goes on in a later turn.
         *   <li>Devices that need the same changes share one copy of them.
         *   <li>While the server makes the snapshot of a log above a quarter of the memory, new downloads above 2 MiB wait, unless that copy
         *       exists already.
         *   <li>The heap can hold more than the budget. A download begins whenever some budget is left, so the last one may exceed it, and the
         *       sockets may queue half as much again. Reading a space from the database and making its snapshot also take memory outside the
         *       budget.
         * </ul>
         *
         * <p>The spaces that are being loaded may have a quarter of the memory in stored bytes, or be one space of any size; further
         * spaces above 64 KiB wait for their turn. Of a broken download, a device keeps up to 16,384 blocks, about 160 MB, and downloads
         * the rest again.
         */
        public Builder<U> maxWaitingBytes(long bytes) {
            maxWaitingBytes = checked(bytes, "maxWaitingBytes");
            return this;
        }

        /**
         * Sets the heap of a space beyond which clients cannot add to it; by default the {@linkplain SpacesBuilder#memory memory} of all. A full
         * space still takes removals.
         *
         * <p>A space that has reached this size takes an upload only if the upload as a whole makes its values no larger. So a removal has to
         * wait if the device also has unsent additions that are larger. At twice this size, a space takes only uploads that make its values
         * smaller. Other spaces are never affected.
         */
        public Builder<U> maxSpaceBytes(long bytes) {
            maxSpaceBytes = checked(bytes, "maxSpaceBytes");
            return this;
        }

        /** Sets the time that clients are told, for a test that also sets the time of the replicas. */
        public Builder<U> clock(InstantSource newClock) {
            clock = Clocks.of(Objects.requireNonNull(newClock, "clock"));
            return this;
        }

        private static long checked(long bytes, String what) {
            if (bytes < LEAST_BYTES) {
                throw new IllegalArgumentException(what + " must be " + LEAST_BYTES + " or more, not " + bytes);
            }
            return Math.min(bytes, MOST_BYTES);
        }

        private static long ticks(Duration time) {
            return Math.max(1, time.toMillis() * EndpointSettings.TICKS_A_SECOND / 1_000);
        }

        /**
         * Creates the endpoint.
         *
         * @throws org.crdt4j.spaces.store.StoreException if the store does not answer
         */
        public SpaceEndpoint build() {
            Function<? super U, String> name = names;
            Function<? super U, ? extends Collection<String>> list = lists;
            List<UploadRule<? super U>> checks = List.copyOf(uploadRules);
            EndpointSettings rules = new EndpointSettings(
                    (token, handshake) -> users.authenticate(token, handshake)
                            .map(user -> new EndpointSettings.User(
                                    Store.checkName(name.apply(user)),
                                    space -> access.apply(user, space),
                                    list == null ? null : () -> list.apply(user),
                                    checks.isEmpty() ? null : upload -> firstRefusal(checks, user, upload))),
                    clock,
                    ticks(engine.settings.poll()),
                    ticks(recheck),
                    maxMessageBytes,
                    bytesPerSecond,
                    maxSpaces,
                    maxUserConnections,
                    maxWaitingBytes,
                    maxSpaceBytes);
            engine.servesClients = true;
            return new SpaceEndpoint(new Hub(engine.host, rules));
        }
    }
}
