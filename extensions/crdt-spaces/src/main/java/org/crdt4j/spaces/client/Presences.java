// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;

/** The spaces in which a client is present. Thread-safe; what takes or sends frames runs in the connection's queue. */
final class Presences {

    /* States that are set within this time after one was sent are sent as one. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Client client;

    /* It orders joining and leaving, and the frames that they cause. */
    private final RankedLock lock = new RankedLock(Rank.PRESENCE);
    private final Map<String, OwnPresence> bySpace = new ConcurrentHashMap<>();

    /* the spaces whose states have to be sent */
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private boolean isPausing;

    Presences(Client client) {
        this.client = client;
    }

    Presence join(String space, Map<String, String> state) {
        lock.lock();
        try {
            Map<String, String> copy = checked(state);
            if (bySpace.size() >= Frame.MAX_PRESENCES && !bySpace.containsKey(space)) {
                throw new IllegalStateException(
                        "a client can be present in " + Frame.MAX_PRESENCES + " spaces: close the presence in others");
            }
            OwnPresence presence = bySpace.computeIfAbsent(space, name -> new OwnPresence(name, copy));
            presence.set(copy);
            return presence;
        } finally {
            lock.unlock();
        }
    }

    private static Map<String, String> checked(Map<String, String> state) {
        Map<String, String> copy = Map.copyOf(state);
        int bytes = new Output().presence(copy).toBytes().length;
        if (bytes > Frame.MAX_PRESENCE_BYTES) {
            throw new IllegalArgumentException(
                    "a presence may have " + Frame.MAX_PRESENCE_BYTES + " bytes, but this has " + bytes);
        }
        return copy;
    }

    /** Ends the presence in a space, if there is one. */
    void end(String space) {
        OwnPresence presence = bySpace.get(space);
        if (presence != null) {
            presence.close();
        }
    }

    private void send() {
        if (isPausing || changed.isEmpty() || client.connection.offline() != null) {
            return;
        }
        for (String space : List.copyOf(changed)) {
            changed.remove(space);
            OwnPresence presence = bySpace.get(space);
            if (presence != null) {
                client.connection.send(new Frame.Here(space, presence.state));
            }
        }
        isPausing = true;
        client.after(PAUSE, () -> {
            isPausing = false;
            send();
        });
    }

    void connected() {
        changed.addAll(bySpace.keySet());
        send();
    }

    void disconnected() {
        for (OwnPresence presence : bySpace.values()) {
            presence.peers.clear();
            presence.others.set(List.of());
        }
    }

    void take(Frame.Peer peer) {
        OwnPresence presence = bySpace.get(peer.space());
        Map<String, String> state = peer.state();
        if (presence == null) {
            return;
        } else if (state == null) {
            presence.peers.remove(peer.id());
        } else {
            presence.peers.put(peer.id(), new Presence.Peer(peer.id(), peer.user(), state));
        }
        presence.others.set(List.copyOf(presence.peers.values()));
    }

    private final class OwnPresence implements Presence {

        final String space;
        final Map<Long, Peer> peers = new LinkedHashMap<>();
        final Observed<List<Peer>> others = new Observed<>(List.of(), client.callbacks);
        volatile Map<String, String> state;

        OwnPresence(String space, Map<String, String> state) {
            this.space = space;
            this.state = state;
        }

        @Override
        public void set(Map<String, String> newState) {
            state = checked(newState);
            if (bySpace.get(space) == this && changed.add(space)) {
                client.post(Presences.this::send);
            }
        }

        @Override
        public List<Peer> others() {
            return others.get();
        }

        @Override
        public Subscription onChange(Consumer<? super List<Peer>> listener) {
            return others.listen(listener);
        }

        @Override
        public void close() {
            lock.lock();
            try {
                if (bySpace.remove(space, this)) {
                    changed.remove(space);
                    client.post(() -> {
                        client.connection.send(new Frame.Here(space, null));
                        others.set(List.of());
                        if (bySpace.containsKey(space)) { // it has joined again, and that may have been sent first
                            changed.add(space);
                            send();
                        }
                    });
                }
            } finally {
                lock.unlock();
            }
        }
    }
}
