// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.RealYjs;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients with the real y-protocols at two nodes; some clients are slow, and messages are delayed. */
@Tag("slow")
final class YWebsocketTest {

    private static final byte[] NOTHING = {};

    @Test
    void clientsAtTwoNodes_endEqual() throws Exception {
        try (RealYjs yjs = RealYjs.start()) {
            int count = Scale.of(10);
            for (int seed = 1; seed <= count; seed++) {
                check(yjs, seed);
            }
        }
    }

    private static final class Client implements YConnection {
        private final RealYjs.Doc document;
        private final Deque<byte[]> sent = new ArrayDeque<>();
        private final YSession session;
        private final int room;

        Client(RealYjs.Doc document, YEndpoint<String> endpoint, int room) {
            this.document = document;
            this.room = room;
            document.connect("user");
            session = endpoint.open("page", "user", this);
        }

        @Override
        public void send(byte[] message) {
            sent.add(message);
        }

        @Override
        public boolean isReady() {
            return sent.size() < room;
        }

        @Override
        public void close(int code, String reason) {
            throw new AssertionError(code + " " + reason);
        }

        boolean talk() {
            List<byte[]> answers = document.talk(sent.isEmpty() ? NOTHING : sent.remove());
            answers.forEach(session::receive);
            return !answers.isEmpty() || !sent.isEmpty();
        }
    }

    private static void pull(Replica to, Replica from) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    /* Its clock advances with each reading, so that no presence has to wait. */
    private static YEndpoint<String> endpoint(Replica replica) {
        AtomicLong clock = new AtomicLong();
        return new YEndpoint<>(
                replica,
                (name, user) -> YAccess.WRITE,
                YLimits.defaults(),
                () -> clock.addAndGet(ReplicatedPresence.PAUSE.toNanos()));
    }

    private static void check(RealYjs yjs, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (Replica one =
                        Replica.builder("one").type(ReplicatedYDocument.type()).open();
                Replica two =
                        Replica.builder("two").type(ReplicatedYDocument.type()).open()) {
            List<YEndpoint<String>> endpoints = List.of(endpoint(one), endpoint(two));
            List<Client> clients = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                RealYjs.Doc document = yjs.new Doc(i, 10 * random.nextInt(1_000_000) + i, true);
                clients.add(new Client(document, endpoints.get(i % 2), 1 + random.nextInt(4)));
            }
            for (int step = 0; step < 80; step++) {
                Client client = clients.get(random.nextInt(4));
                if (random.nextInt(3) == 0) {
                    client.document.edit(random.nextInt());
                } else {
                    client.talk();
                }
                if (random.nextInt(8) == 0) {
                    pull(one, two);
                }
            }
            boolean isBusy = true;
            while (isBusy) {
                isBusy = false;
                for (Client client : clients) {
                    isBusy |= client.talk();
                }
                pull(one, two);
                pull(two, one);
                endpoints.forEach(YEndpoint::resume);
                isBusy |= clients.stream().anyMatch(client -> !client.sent.isEmpty());
            }
            String content = clients.get(0).document.describe();
            clients.forEach(client -> assertEquals(content, client.document.describe(), "seed " + seed));
            clients.forEach(client -> assertEquals("user,user,user,user", client.document.users(), "seed " + seed));
        }
    }
}
