// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/** Documents as spaces, and the signals between the processes that have them open. */
final class SpaceSource implements DocumentSource {

    private final Spaces spaces;
    private final String prefix;
    private final Seats seats;
    private final Rooms rooms;
    private final Subscription signals;

    /* by the name of the space */
    private final Map<String, SignalledPresence> listening = new ConcurrentHashMap<>();

    SpaceSource(Spaces spaces, String prefix, YLimits limits, LongSupplier nanoTime) {
        this.spaces = spaces;
        this.prefix = prefix;
        this.seats = new Seats(spaces, ReplicatedYDocument.type());
        this.rooms = new Rooms(name -> open(prefix + name, nanoTime), limits, nanoTime);
        this.signals = seats.onSignal(this::signalled);
    }

    private DocumentBackend open(String space, LongSupplier nanoTime) {
        SignalledPresence presence = new SignalledPresence(data -> seats.signal(space, data), nanoTime);
        return new SpaceBackend(seats.take(space), presence, () -> {
            listening.put(space, presence);
            return () -> listening.remove(space, presence);
        });
    }

    private void signalled(String space, byte[] data) {
        SignalledPresence presence = listening.get(space);
        if (presence == null) {
            return;
        }
        try {
            ByteInput in = new ByteInput(data);
            int kind = in.octet();
            Room room = rooms.find(space.substring(prefix.length()));
            if (kind == SignalledPresence.HELLO || kind == SignalledPresence.STATES) {
                presence.take(kind, in);
            } else if (kind == SignalledPresence.STATELESS && room != null) {
                room.broadcast(in.string());
            } else if (kind == SignalledPresence.RENEW && room != null) {
                room.renewals.askedByOthers();
            }
        } catch (CorruptDataException damaged) {
            YSession.LOGGER.log(Level.DEBUG, "a signal of another process is ignored", damaged);
        }
    }

    @Override
    public Rooms rooms() {
        return rooms;
    }

    @Override
    public ReplicatedYDocument document(String name) {
        return ReplicatedYDocument.of(spaces.space(prefix + name), SpaceBackend.OBJECT);
    }

    @Override
    public void broadcast(String name, String text) {
        byte[] data =
                new ByteOutput().octet(SignalledPresence.STATELESS).string(text).toBytes();
        if (data.length > Seats.MAX_SIGNAL_BYTES) {
            throw new IllegalArgumentException("a broadcast has at most 65,000 bytes, not " + data.length);
        }
        seats.signal(prefix + name, data);
    }

    @Override
    public void close() {
        signals.close();
    }
}
