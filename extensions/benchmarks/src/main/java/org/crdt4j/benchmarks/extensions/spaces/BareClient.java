// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;

/** One of the two clients of a space. It sends the frames of a real one, but has no store and no threads, so that thousands fit into a JVM. */
final class BareClient implements SocketSession {

    private static final int MESSAGE_BYTES = 1 << 20;

    private final String space;
    private final int side;
    private final Replica replica;
    private final SocketConnection connection;
    private final Queue<Runnable> expected = new ArrayDeque<>();
    private VersionVector server = VersionVector.empty();
    private long arrived;
    private boolean isAsking = true;
    private boolean isOutdated;

    /** @param side 0 or 1 */
    BareClient(ClientNetwork network, String space, int side) {
        this.space = space;
        this.side = side;
        byte[] secret = new byte[DeviceKey.BYTES];
        secret[0] = (byte) side;
        DeviceKey key = new DeviceKey(secret);
        replica = Replica.builder("device")
                .parts()
                .id(key.replicaId(space, space.hashCode()))
                .open();
        connection = network.connect("ann", this).join();
        synchronized (this) {
            send(new Frame.Hello(Frame.VERSION, key, "ann"));
            send(new Frame.Sync(space, SignedVersion.NONE, false, VersionDiff.between(server, server), new byte[0]));
        }
    }

    synchronized boolean isReady() {
        return !isAsking;
    }

    /** Adds what to do when a further change of the other client has arrived. */
    synchronized void expect(Runnable onArrival) {
        expected.add(onArrival);
    }

    synchronized void change() {
        replica.counter("by/" + side).increment();
        ask();
    }

    @Override
    public int maxMessageBytes() {
        return MESSAGE_BYTES;
    }

    @Override
    public synchronized void receive(byte[] message) {
        Frame frame = Frames.decode(message);
        if (frame instanceof Frame.Changed) {
            isOutdated = true;
            ask();
        } else if (frame instanceof Frame.State state && state.verdict() == Frame.Verdict.WRITABLE) {
            server = state.version().applyTo(server);
            ReplicaHost.of(replica).log().replay(Frames.unpack(state.data()));
            for (; arrived < replica.counter("by/" + (1 - side)).value(); arrived++) {
                expected.remove().run();
            }
            isAsking = false;
            ask();
        }
    }

    private void ask() {
        if (isAsking) {
            return;
        }
        List<byte[]> parts = ReplicaHost.of(replica).sending().upload(server, MESSAGE_BYTES);
        if (isOutdated || !parts.isEmpty()) {
            isAsking = true;
            isOutdated = false;
            VersionDiff has = VersionDiff.between(server, replica.version());
            send(new Frame.Sync(space, null, false, has, parts.isEmpty() ? new byte[0] : parts.get(0)));
        }
    }

    private void send(Frame frame) {
        connection.send(Frames.encode(frame));
    }

    @Override
    public void closed() {
        replica.close();
    }
}
