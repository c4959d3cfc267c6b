// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Stepped;
import org.crdt4j.spaces.SteppedClose;

/**
 * Ends a process in order while the faults of a story go on, and starts the next one. The store then has to have all that the process had in
 * its loaded spaces, unless {@code onLost} has reported a loss that a running process could have had too.
 */
final class Shutdown {

    /** The default patience. Here it counts from the moment at which the store answers again. */
    private static final long PATIENCE_MILLIS = 30_000;

    private static final long STEP_MILLIS = 10;

    /** A callback may run that much later than it was planned. */
    private static final long REPORT_MILLIS = 500;

    private final World world;
    private final Run run;
    private final boolean isServer;
    private final Supplier<Run> start;
    private final Map<String, Stepped.Content> accepted;
    private final int earlierLosses;
    private final SteppedClose close;
    private long answersSince;
    private boolean hasMissedAFailover;

    private Shutdown(World world, Run run, boolean isServer, Supplier<Run> start) {
        this.world = world;
        this.run = run;
        this.isServer = isServer;
        this.start = start;
        world.note(() -> run.name + " begins to close");
        boolean hasUnconfirmed = run.stepped().spaces().stats().unconfirmed() > 0;
        world.count(isServer ? "closed servers" : "closed devices");
        world.count("shutdowns with unconfirmed changes", hasUnconfirmed ? 1 : 0);
        world.count("shutdowns in an outage", isInAnOutage() ? 1 : 0);
        world.count("shutdowns in a failover", run.line.hasLeaseOfAFormerPrimary() ? 1 : 0);
        accepted = new HashMap<>(run.stepped().contents());
        earlierLosses = run.losses.size();
        answersSince = world.agenda.now();
        run.isClosing = true;
        close = new SteppedClose(run.stepped().spaces());
        run.every(STEP_MILLIS, this::proceed);
    }

    /** Begins to close a server. Not every application closes its endpoint first. */
    static Shutdown begin(World world, World.Server server, boolean closesEndpoint) {
        if (closesEndpoint) {
            server.endpoint.close();
        }
        return new Shutdown(world, server.run, true, () -> {
            server.start();
            return server.run;
        });
    }

    static Shutdown begin(World world, World.Device device) {
        return new Shutdown(world, device.run, false, () -> {
            device.start();
            return device.run;
        });
    }

    private boolean isInAnOutage() {
        return run.line.isCut || run.line.losesAnswers;
    }

    private void proceed() {
        if (isInAnOutage()) {
            answersSince = world.agenda.now();
        }
        if (close.proceed()) {
            run.isClosed = true;
            hasMissedAFailover = close.hasFoundNoStore() && run.line.hasLeaseOfAFormerPrimary();
            world.note(() -> run.name + " is closed");
        }
    }

    /** Waits until the process has ended, starts the next one, and checks what that one finds. */
    void finish() {
        while (!run.isClosed) {
            if (world.agenda.now() - answersSince > PATIENCE_MILLIS) {
                throw new Finding(Finding.Kind.LOST_AT_CLOSE, run.name + " has run out of patience: " + close);
            }
            world.pass(STEP_MILLIS);
        }
        world.pass(REPORT_MILLIS);
        run.losses.subList(earlierLosses, run.losses.size()).forEach(this::excuse);
        world.kill(run);
        run.line.expire(); // an outage may have kept the process from giving its identity back
        Run next = start.get();
        if (hasMissedAFailover) { // the Javadoc of onLost states this limit
            world.count("shutdowns that could not check for a failover");
        } else {
            accepted.forEach((space, content) -> checkStored(next, space, content));
        }
    }

    private void excuse(LostChangesException loss) {
        boolean hasCause = switch (loss.reason()) {
            case CLOSED -> false;
            case FENCED -> !isServer || run.line.hasLostALease;
            case DELETED, REVOKED -> true;
        };
        if (!hasCause) {
            throw new Finding(Finding.Kind.LOST_AT_CLOSE, run.name + " reports that " + loss.getMessage());
        }
        world.count("losses reported at closing");
        accepted.remove(loss.space());
    }

    /* Another generation means that the space was deleted, which the story checks. */
    private void checkStored(Run next, String space, Stepped.Content before) {
        Stepped.Content stored = next.stepped().content(space);
        if (stored.generation().isSameAs(before.generation())
                && !stored.version().covers(before.version())) {
            throw new Finding(
                    Finding.Kind.LOST_AT_CLOSE,
                    run.name + " had " + before + " of " + space + ", and has left " + stored + " without a report");
        }
    }
}
