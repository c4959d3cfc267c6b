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

/** The spaces in which a client is present. Thread-safe; what takes or sends frames runs on the client's thread. */
final class Presences {

    /* States that are set within this time after one was sent are sent as one. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Client client;
    private final Map<String, Visit> visits = new ConcurrentHashMap<>();

    /* the spaces whose states have to be sent */
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private boolean isPausing;

    Presences(Client client) {
        this.client = client;
    }

    synchronized Presence join(String space, Map<String, String> state) {
        Map<String, String> copy = checked(state);
        if (visits.size() >= Frame.MAX_PRESENCES && !visits.containsKey(space)) {
            throw new IllegalStateException(
                    "a client can be present in " + Frame.MAX_PRESENCES + " spaces: close the presence in others");
        }
        Visit visit = visits.computeIfAbsent(space, name -> new Visit(name, copy));
        visit.set(copy);
        return visit;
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
        Visit visit = visits.get(space);
        if (visit != null) {
            visit.close();
        }
    }

    private void send() {
        if (isPausing || changed.isEmpty() || client.connection.offline() != null) {
            return;
        }
        for (String space : List.copyOf(changed)) {
            changed.remove(space);
            Visit visit = visits.get(space);
            if (visit != null) {
                client.connection.send(new Frame.Here(space, visit.state));
            }
        }
        isPausing = true;
        client.after(PAUSE, () -> {
            isPausing = false;
            send();
        });
    }

    void connected() {
        changed.addAll(visits.keySet());
        send();
    }

    void disconnected() {
        for (Visit visit : visits.values()) {
            visit.peers.clear();
            visit.others.set(List.of());
        }
    }

    void take(Frame.Peer peer) {
        Visit visit = visits.get(peer.space());
        Map<String, String> state = peer.state();
        if (visit == null) {
            return;
        } else if (state == null) {
            visit.peers.remove(peer.id());
        } else {
            visit.peers.put(peer.id(), new Presence.Peer(peer.id(), peer.user(), state));
        }
        visit.others.set(List.copyOf(visit.peers.values()));
    }

    private final class Visit implements Presence {

        final String space;
        final Map<Long, Peer> peers = new LinkedHashMap<>();
        final Observed<List<Peer>> others = new Observed<>(List.of(), client.callbacks);
        volatile Map<String, String> state;

        Visit(String space, Map<String, String> state) {
            this.space = space;
            this.state = state;
        }

        @Override
        public void set(Map<String, String> newState) {
            state = checked(newState);
            if (visits.get(space) == this && changed.add(space)) {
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
            synchronized (Presences.this) {
                if (visits.remove(space, this)) {
                    changed.remove(space);
                    client.post(() -> {
                        client.connection.send(new Frame.Here(space, null));
                        others.set(List.of());
                        if (visits.containsKey(space)) { // it has joined again, and that may have been sent first
                            changed.add(space);
                            send();
                        }
                    });
                }
            }
        }
    }
}
