// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.Stepped;
import org.crdt4j.spaces.store.StoreException;

/** One process, a server or a client, from its start until it is killed or closed. */
final class Run {

    final String name;
    final Disk.Line line;
    private final Agenda.Lane clientThread;
    private final Agenda agenda;
    private Stepped stepped;
    private boolean isCommitDue;
    boolean isAlive = true;
    boolean isClosing;

    /** Whether closing has ended. The process then only makes its last calls of the application. */
    boolean isClosed;

    final List<LostChangesException> losses = new ArrayList<>();

    Run(String name, Agenda agenda, Disk disk) {
        this.name = name;
        this.agenda = agenda;
        line = disk.open(name);
        clientThread = agenda.new Lane(name + " client");
    }

    Stepped start(SpacesBuilder builder) {
        builder.store(line.store())
                .lease(Duration.ofDays(1))
                .unloadAfter(Duration.ofMillis(1))
                .onLost(losses::add);
        stepped = Stepped.open(
                builder,
                role -> whileAlive(role.equals("client") ? clientThread : task -> agenda.soon(name + role, task)));
        every(1_000, stepped::poll);
        every(7_500, stepped::commit);
        return stepped;
    }

    Space space(String name) {
        return stepped.spaces().space(name);
    }

    Stepped stepped() {
        return stepped;
    }

    Executor whileAlive(Executor executor) {
        return task -> executor.execute(() -> {
            if (isAlive) {
                task.run();
            }
        });
    }

    void every(long millis, Runnable task) {
        agenda.after(millis, () -> {
            if (isAlive && !isClosed) {
                every(millis, task);
                try {
                    task.run();
                } catch (StoreException outage) { // it is tried again
                }
            }
        });
    }

    /** Plans a commit if one is wanted. Commits are slow, so that much happens before them. */
    void planCommit() {
        if (isAlive && !isClosed && !isCommitDue && stepped.wantsToCommit()) {
            isCommitDue = true;
            SplittableRandom random = agenda.random(name + " commit");
            agenda.after(1 + random.nextInt(random.nextInt(4) == 0 ? 600 : 20), () -> {
                isCommitDue = false;
                if (isAlive && !isClosed) {
                    stepped.commit();
                }
            });
        }
    }

    void kill() {
        isAlive = false;
        line.kill();
        stepped.abandon();
    }
}
