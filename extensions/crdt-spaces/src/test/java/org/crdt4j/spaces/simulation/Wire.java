// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;

/** One WebSocket. Each direction keeps its order until it breaks, and each end learns of that in its own time, or never. */
final class Wire {

    /** What the client has sent. */
    final List<byte[]> sent = new ArrayList<>();

    final Direction up;
    final Direction down;
    private final Agenda agenda;
    private final Guard guard;

    Wire(Agenda agenda, Guard guard, Run clientRun, SocketSession client, Run serverRun, SocketEndpoint endpoint) {
        this.agenda = agenda;
        this.guard = guard;
        up = new Direction(clientRun, serverRun);
        down = new Direction(serverRun, clientRun);
        down.receiver = client;
        up.receiver = endpoint.open(Handshake.of("/", Map.of(), null), down);
    }

    boolean leadsTo(Run run) {
        return up.run == run || down.run == run;
    }

    /** Lets what is on its way arrive, and then tells both ends. */
    void close() {
        up.end();
        down.end();
    }

    final class Direction implements SocketConnection {

        private final Run run;
        private final Agenda.Lane lane;
        private SocketSession receiver;
        private boolean isClosed;
        /** Whether all frames are lost from now on. */
        boolean isBroken;

        Direction(Run from, Run run) {
            lane = agenda.new Lane(from.name + " to " + run.name);
            this.run = run;
        }

        @Override
        public void send(byte[] message) {
            if (this == down) {
                guard.check(message);
            } else {
                sent.add(message);
            }
            if (!isClosed) {
                run.whileAlive(lane).execute(() -> {
                    if (!isBroken) {
                        if (this == up) {
                            guard.note(message);
                        }
                        receiver.receive(message);
                    }
                });
            }
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void close(int code, String reason) {
            Wire.this.close();
        }

        private void end() {
            if (!isClosed) {
                isClosed = true;
                run.whileAlive(lane).execute(() -> receiver.closed());
            }
        }
    }
}
