// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.spaces.socket.SocketSession;

/** The faults of networks, processes and stores that all stories share. */
final class Faults {

    private static final long DEFAULT_LEASE_MILLIS = 30_000;

    private final World world;

    Faults(World world) {
        this.world = world;
    }

    void disconnect(World.Device device) {
        wiresOf(device).forEach(Wire::close);
    }

    private List<Wire> wiresOf(World.Device device) {
        return world.wires.stream().filter(wire -> wire.leadsTo(device.run)).toList();
    }

    /* Mostly the ends learn of it soon; otherwise the client has to notice the silence. */
    void loseFrames(World.Device device) {
        for (Wire wire : wiresOf(device)) {
            SplittableRandom fate = world.agenda.random("fate");
            (fate.nextBoolean() ? wire.up : wire.down).isBroken = true;
            if (!wire.down.isBroken || fate.nextBoolean()) {
                world.agenda.after(fate.nextInt(1_000), wire::close);
            }
        }
    }

    /* A WebSocket repeats nothing, so all that the client has sent on one arrives once more on another, perhaps at the other server. */
    void repeatFrames(World.Device device, World.Server server) {
        List<Wire> wires = wiresOf(device);
        if (!wires.isEmpty()) {
            Wire again = new Wire(
                    world.agenda, new Guard(world, device.name), device.run, new Deaf(), server.run, server.endpoint);
            for (byte[] frame : List.copyOf(wires.get(wires.size() - 1).sent)) {
                again.up.send(frame);
                world.pass(100);
            }
            again.close();
            world.pass(500);
        }
    }

    private static final class Deaf implements SocketSession {

        @Override
        public int maxMessageBytes() {
            return Integer.MAX_VALUE;
        }

        @Override
        public void receive(byte[] message) {}

        @Override
        public void closed() {}
    }

    void restart(World.Device device, Runnable meanwhile) {
        world.kill(device.run);
        device.run.line.expire();
        meanwhile.run();
        device.start();
    }

    void restart(World.Server server, boolean freesIdentities) {
        world.kill(server.run);
        if (freesIdentities) {
            server.run.line.expire();
        } else { // a run has a lease of a day, so that a slow machine does not end it
            world.agenda.after(DEFAULT_LEASE_MILLIS, server.run.line::expire);
        }
        server.start();
    }

    void shutDown(World.Server server, boolean closesEndpoint) {
        Shutdown.begin(world, server, closesEndpoint).finish();
    }

    void shutDown(World.Device device) {
        Shutdown.begin(world, device).finish();
    }

    void cutStore(Run run, long millis) {
        run.line.isCut = true;
        world.agenda.after(millis, () -> run.line.isCut = false);
    }

    void loseAnswersOfStore(Run run, long millis) {
        run.line.losesAnswers = true;
        world.agenda.after(millis, () -> run.line.losesAnswers = false);
    }

    void expireToken(World.Device device, World.Server server, long millis) {
        world.expired.add(device.name);
        world.agenda.after(millis, () -> world.expired.remove(device.name));
        server.endpoint.accessChanged();
    }
}
