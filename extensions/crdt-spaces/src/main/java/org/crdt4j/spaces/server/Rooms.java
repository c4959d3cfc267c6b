// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.presence.PresenceExchange;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;

/** Who is present in the spaces in which a client of this endpoint is present. Thread-safe. */
final class Rooms {

    private static final Duration TIMEOUT = Duration.ofSeconds(50);
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1) / EndpointSettings.TICKS_A_SECOND;

    private final Hub hub;
    private final RankedLock lock = new RankedLock(Rank.PRESENCE);

    @GuardedBy("lock")
    private final Map<String, Room> rooms = new HashMap<>();

    Rooms(Hub hub) {
        this.hub = hub;
    }

    /** Sets the state of a client of this endpoint, or removes the client if it has none. */
    void publish(SessionPresence presence, Frame.Peer peer) {
        lock.lock();
        try {
            boolean isFirst = !rooms.containsKey(peer.space());
            Room room = rooms.computeIfAbsent(peer.space(), Room::new);
            if (peer.state() == null) {
                room.presences.remove(presence);
            } else {
                room.presences.add(presence);
            }
            room.exchange.publish(Map.of(peer.id(), peer));
            room.show(peer);
            if (room.presences.isEmpty()) {
                rooms.remove(peer.space());
            } else if (isFirst) {
                room.exchange.greet();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Takes a signal of another endpoint. */
    void receive(String space, boolean isGreeting, Map<Long, Frame.Peer> peers) {
        lock.lock();
        try {
            Room room = rooms.get(space);
            if (room != null) {
                room.exchange.receive(isGreeting, peers).values().forEach(room::show);
            }
        } finally {
            lock.unlock();
        }
    }

    List<Frame.Peer> peers(String space) {
        lock.lock();
        try {
            Room room = rooms.get(space);
            return room == null ? List.of() : List.copyOf(room.peers.values());
        } finally {
            lock.unlock();
        }
    }

    /** Repeats the states of this endpoint's clients, and removes the clients of servers that have gone silent. */
    void tick(long now) {
        if (now % EndpointSettings.TICKS_A_SECOND != 0) {
            return;
        }
        lock.lock();
        try {
            for (Room room : rooms.values()) {
                room.exchange.tick().values().forEach(room::show);
            }
        } finally {
            lock.unlock();
        }
    }

    /** The presence in one space. It is used under the lock. */
    private final class Room implements PresenceExchange.Protocol<Frame.Peer> {

        final String space;
        final Map<Long, Frame.Peer> peers = new LinkedHashMap<>();
        final Set<SessionPresence> presences = new HashSet<>();

        /* It needs no pause, since clients pause between their states. */
        final PresenceExchange<Frame.Peer> exchange =
                new PresenceExchange<>(this, Duration.ZERO, TIMEOUT, () -> hub.now() * TICK_NANOS);

        Room(String space) {
            this.space = space;
        }

        void show(Frame.Peer peer) {
            Frame.Peer before = isGone(peer) ? peers.remove(peer.id()) : peers.put(peer.id(), peer);
            if (!peer.equals(before)) {
                presences.forEach(SessionPresence::othersChanged);
            }
        }

        @Override
        public void signal(boolean isGreeting, Map<Long, Frame.Peer> states) {
            if (isGreeting) {
                hub.signalSoon(space, Hub.WHO_IS_HERE, new byte[0]);
            }
            states.values().forEach(peer -> hub.signalSoon(space, Hub.PEER, Frames.encode(peer)));
        }

        @Override
        public boolean isGone(Frame.Peer peer) {
            return peer.state() == null;
        }

        @Override
        public Frame.Peer gone(Frame.Peer last) {
            return new Frame.Peer(space, last.id(), last.user(), null);
        }
    }
}
