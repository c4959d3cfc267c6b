// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.ReplicatedYDocument;

/** Servers for editors that share their documents over faulty connections, and whose time passes only on request. */
abstract class EditorServers implements AutoCloseable {

    static final int COUNT = 3;

    final Random random;
    final AtomicLong now = new AtomicLong();
    final boolean[] isCut = new boolean[COUNT];
    private final Function<YRequest, YGrant> access;
    private final YEditors[] editors = new YEditors[COUNT];

    EditorServers(Random random, Function<YRequest, YGrant> access) {
        this.random = random;
        this.access = access;
    }

    /** Returns a grant that outlasts the time of a test, so that only a revocation closes its page. */
    static YGrant lastingGrant(YRequest request) {
        return YGrant.write(request.token()).validFor(Duration.ofDays(30));
    }

    /** Opens the spaces or the replica of a server. */
    abstract YEditors.Builder open(int server);

    abstract void closeData(int server);

    /** Lets the connected servers do what is due at the present time. */
    abstract void catchUp();

    /** Delivers some of the messages that are on their way, in any order, and loses the others. */
    void deliverSome() {}

    boolean canStore(int server) {
        return true;
    }

    final YEditors editors(int server) {
        return editors[server];
    }

    final void start(int server) {
        YEditors.Builder builder = open(server).access(access);
        builder.nanoTime = now::get;
        editors[server] = builder.build();
    }

    final void stop(int server) {
        mend(server);
        editors[server].close();
        closeData(server);
    }

    void cut(int server) {
        isCut[server] = true;
    }

    void mend(int server) {
        isCut[server] = false;
    }

    final void mendAll() {
        for (int server = 0; server < COUNT; server++) {
            mend(server);
        }
        catchUp();
    }

    final void pass(Duration time) {
        catchUp();
        now.addAndGet(time.toNanos());
        catchUp();
    }

    @Override
    public void close() {
        for (int server = 0; server < COUNT; server++) {
            if (editors[server] != null) {
                stop(server);
            }
        }
    }

    /** Most of these servers get no signals. */
    static final class OnAStore extends EditorServers {

        private final Processes processes = new Processes(new MemoryStore());
        private final Processes.Running[] running = new Processes.Running[COUNT];

        OnAStore(Random random, Function<YRequest, YGrant> access) {
            super(random, access);
        }

        @Override
        YEditors.Builder open(int server) {
            Line line = new Line(processes.store);
            running[server] = processes.start(
                    random.nextInt(3) == 0 ? line : line.deaf(), spaces -> spaces.pollEvery(Duration.ofMillis(5)));
            return YEditors.builder(running[server].spaces());
        }

        @Override
        void closeData(int server) {
            running[server].spaces().close();
        }

        /* Old requests are dropped by the polls, which the test does not wait for. */
        @Override
        void catchUp() {}

        @Override
        boolean canStore(int server) {
            return !isCut[server];
        }

        @Override
        void cut(int server) {
            super.cut(server);
            running[server].line().cut();
        }

        @Override
        void mend(int server) {
            super.mend(server);
            running[server].line().mend();
        }
    }

    /** The clocks of these nodes differ by up to 20 seconds. A node hands its data on before it stops, and starts without any. */
    static final class OnReplicas extends EditorServers {

        @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
        private record Push(int from, byte[] message) {}

        final Replica[] replicas = new Replica[COUNT];
        private final Queue<Push> pushes = new ConcurrentLinkedQueue<>();

        OnReplicas(Random random, Function<YRequest, YGrant> access) {
            super(random, access);
        }

        @Override
        YEditors.Builder open(int server) {
            Instant start = Instant.parse("2025-01-01T00:00:00Z").plusSeconds(random.nextInt(20));
            replicas[server] = Replica.builder("node-" + server)
                    .type(ReplicatedYDocument.type())
                    .time(() -> start.plusNanos(now.get()))
                    .ticker(now::get)
                    .open();
            var _ = replicas[server].onPush(message -> pushes.add(new Push(server, message)));
            return YEditors.builder(replicas[server]);
        }

        @Override
        void closeData(int server) {
            Replica next = replicas[(server + 1) % COUNT];
            if (next.parts().isOpen()) {
                send(replicas[server], next);
            }
            replicas[server].close();
        }

        private static void send(Replica from, Replica to) {
            from.deltasSince(to.version()).forEach(to::receive);
        }

        @Override
        void catchUp() {
            List<Replica> connected = new ArrayList<>(Arrays.asList(replicas));
            connected.forEach(Replica::expire);
            for (int server = COUNT - 1; server >= 0; server--) {
                if (isCut[server]) {
                    connected.remove(server);
                }
            }
            connected.forEach(from -> connected.forEach(to -> {
                if (from != to) {
                    send(from, to);
                }
            }));
        }

        /** Returns the pushes since the last call, and keeps them from being delivered. */
        List<byte[]> takePushes() {
            return drain().stream().map(Push::message).toList();
        }

        private List<Push> drain() {
            List<Push> all = new ArrayList<>();
            for (Push next = pushes.poll(); next != null; next = pushes.poll()) {
                all.add(next);
            }
            return all;
        }

        @Override
        void deliverSome() {
            List<Push> all = drain();
            Collections.shuffle(all, random);
            for (Push push : all) {
                int to = random.nextInt(COUNT);
                if (to != push.from && !isCut[to] && !isCut[push.from]) {
                    replicas[to].receive(push.message);
                }
            }
        }
    }
}
