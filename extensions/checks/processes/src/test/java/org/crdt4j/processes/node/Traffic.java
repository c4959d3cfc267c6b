// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import org.crdt4j.processes.messages.Pace;
import org.crdt4j.processes.model.SpaceName;

/** The threads that use the spaces at random while faults happen. */
final class Traffic {
    private static final int USERS = 2;

    /** An application does not make changes without end while none is confirmed. */
    private static final int MAX_WAITING = 1_000;

    private final Node node;
    private final Writes writes;
    private final Listeners listeners;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Pace ofUsers = new Pace(30, 250);
    private final Pace ofChores = new Pace(3, 1_000);
    private volatile boolean isStopped;

    Traffic(Node node, Writes writes, Listeners listeners) {
        this.node = node;
        this.writes = writes;
        this.listeners = listeners;
    }

    void start() {
        Random seeds = new Random(node.setup.seed() ^ node.name.hashCode());
        for (int user = 0; user < USERS; user++) {
            Random random = new Random(seeds.nextLong());
            Reads reads = new Reads(node);
            repeat("user-" + user, random, ofUsers, () -> use(random, reads));
        }
        Random random = new Random(seeds.nextLong());
        SpaceName shared = SpaceName.SHARED.get(random.nextInt(SpaceName.SHARED.size()));
        repeat("chores", random, ofChores, () -> {
            // The other spaces have no listeners, so they are unloaded and loaded again all the time.
            listeners.listenTo(List.of(shared, SpaceName.GUARDED, SpaceName.DELETED, SpaceName.IMPORTED));
            node.doChores(random);
        });
    }

    private void use(RandomGenerator random, Reads reads) {
        SpaceName space = SpaceName.BUSY.get(random.nextInt(SpaceName.BUSY.size()));
        if (random.nextInt(6) == 0) {
            reads.check(space);
        } else if (writes.waiting() < MAX_WAITING) {
            writes.random(space, random);
        }
    }

    private void repeat(String name, RandomGenerator random, Pace pace, Reports.Call call) {
        Thread thread = new Thread(
                () -> {
                    while (!isStopped) {
                        Reports.attempt(name, call);
                        pace.pause(random);
                    }
                },
                name);
        threads.add(thread);
        thread.start();
    }

    void hurry() {
        ofUsers.hurry();
        ofChores.hurry();
    }

    void stop() throws InterruptedException {
        isStopped = true;
        hurry();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
