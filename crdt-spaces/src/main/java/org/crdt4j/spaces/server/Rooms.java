// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.spaces.protocol.Frame;

/** Who is present in the spaces in which a client of this endpoint is. Thread-safe; only methods that take no lock are called under its own. */
final class Rooms {

    /* Each presence is repeated every 15 seconds. */
    private static final int FORGET_TICKS = 50 * Rules.TICKS_A_SECOND;
    private static final int SWEEP_TICKS = 5 * Rules.TICKS_A_SECOND;

    private record Heard(Frame.Peer peer, long tick) {}

    private static final class Room {
        final Map<Long, Heard> peers = new LinkedHashMap<>();
        final Set<Visitor> visitors = new HashSet<>();
    }

    private final Hub hub;
    private final Map<String, Room> rooms = new HashMap<>();

    Rooms(Hub hub) {
        this.hub = hub;
    }

    /** Adds a client of this endpoint, and returns whether it is the first. */
    synchronized boolean enter(String space, Visitor visitor) {
        Room room = rooms.computeIfAbsent(space, name -> new Room());
        room.visitors.add(visitor);
        return room.visitors.size() == 1;
    }

    synchronized void exit(String space, Visitor visitor) {
        rooms.computeIfPresent(
                space, (name, room) -> room.visitors.remove(visitor) && room.visitors.isEmpty() ? null : room);
    }

    /** Sets or ends the presence of a client of any endpoint. */
    synchronized void put(Frame.Peer peer) {
        Room room = rooms.get(peer.space());
        if (room != null) {
            Heard before = peer.state() == null
                    ? room.peers.remove(peer.id())
                    : room.peers.put(peer.id(), new Heard(peer, hub.now()));
            if (before == null || !before.peer.equals(peer)) {
                room.visitors.forEach(Visitor::showSoon);
            }
        }
    }

    synchronized List<Frame.Peer> peers(String space) {
        Room room = rooms.get(space);
        return room == null
                ? List.of()
                : room.peers.values().stream().map(Heard::peer).toList();
    }

    /** Lets the clients of this endpoint announce themselves, for another one that has just opened its room. */
    synchronized void askAll(String space) {
        Room room = rooms.get(space);
        if (room != null) {
            room.visitors.forEach(Visitor::announceSoon);
        }
    }

    /** Forgets the clients of servers that have gone silent. */
    void tick(long now) {
        if (now % SWEEP_TICKS == 0) {
            sweep(now - FORGET_TICKS);
        }
    }

    private synchronized void sweep(long oldest) {
        for (Room room : rooms.values()) {
            if (room.peers.values().removeIf(heard -> heard.tick < oldest)) {
                room.visitors.forEach(Visitor::showSoon);
            }
        }
    }
}
