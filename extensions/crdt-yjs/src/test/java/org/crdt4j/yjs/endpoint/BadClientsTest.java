// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that misbehaves takes limited memory, and the others go on. */
final class BadClientsTest {

    private static final int MESSAGE = 30_000;

    private final Replica replica = Replica.builder("dublin").open();
    private final YEndpoint<YAccess> endpoint = new YEndpoint<>(replica, (document, user) -> user, MESSAGE);
    private final Browser bad = Browser.open(endpoint, "page", YAccess.WRITE);
    private final Browser ann = Browser.open(endpoint, "page", YAccess.WRITE);

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void socketThatThrows_keepsNoChangeFromTheOthers() {
        Browser bob = Browser.open(endpoint, "page", YAccess.READ);
        bad.isBroken = true;
        ann.type("Hello");
        assertEquals("Hello", bob.text());
        assertEquals(1011, bad.closeCode);
        assertEquals(2, endpoint.sessions("page"));
    }

    @Test
    void clientThatAsksWithoutReading_fillsNoQueue() {
        ann.type("Hello");
        ann.say(7, 1, "{}");
        Browser reader = Browser.open(endpoint, "page", YAccess.READ);
        reader.isReady = false;
        YDocument edit = new YDocument();
        edit.text("notes").insert(0, "refused");
        for (int i = 0; i < 100; i++) {
            reader.session().receive(Messages.sync(Messages.STATE_VECTOR, new byte[] {0}));
            reader.session().receive(new byte[] {Messages.ASK_PRESENCE});
            reader.session().receive(Messages.sync(Messages.UPDATE, edit.encode()));
        }
        assertEquals(0, reader.sent.size());
        reader.isReady = true;
        endpoint.resume();
        assertEquals(3, reader.sent.size(), "the document, the awareness and one refusal");
    }

    @Test
    void floodOfAwareness_fillsNoQueueOfASlowBrowser() {
        bad.say(8, 1, "{}");
        ann.talk();
        ann.isReady = false;
        for (int clock = 1; clock <= 100; clock++) {
            bad.say(7, clock, "{\"at\":" + clock + "}");
        }
        bad.say(8, 2, "null");
        assertEquals(0, ann.sent.size());
        ann.isReady = true;
        endpoint.resume();
        assertEquals(1, ann.sent.size());
        ann.talk();
        assertEquals(Map.of(7L, "{\"at\":100}"), ann.present);
    }

    @Test
    void fullDocument_takesDeletesOnly() {
        for (int i = 0; i < 30; i++) {
            bad.type("x".repeat(MESSAGE - 100));
        }
        assertEquals(0, bad.closeCode);
        assertEquals("this document is full", bad.denied.get(0));
        int size = ReplicatedYDocument.of(replica, "page").read(YDocument::encode).length;
        assertTrue(size > 15 * MESSAGE && size <= 17 * MESSAGE, size + " bytes");
        ann.document.text("notes").delete(0, ann.text().length());
        ann.type("Hello");
        assertEquals(0, ann.closeCode);
        assertEquals("Hello", Browser.open(endpoint, "page", YAccess.READ).text());
    }

    @Test
    void updateWithManyForgedClients_isRefused() {
        ByteOutput update = new ByteOutput().number(20_001);
        for (int client = 0; client < 20_001; client++) {
            update.number(1)
                    .number(client)
                    .number(0)
                    .octet(4)
                    .number(1)
                    .string("notes")
                    .string("x");
        }
        Browser forger = Browser.open(new YEndpoint<>(replica, (document, user) -> YAccess.WRITE), "page", "eve");
        forger.session().receive(Messages.sync(Messages.UPDATE, update.number(0).toBytes()));
        assertEquals(YSession.TOO_LARGE, forger.closeCode);
        assertEquals("", ann.text());
    }

    /* Each item of the second client is compared with all items of the first. */
    private static byte[] atOnePosition(int client, int clock, int items) {
        ByteOutput update =
                new ByteOutput().number(1).number(items).number(client).number(clock);
        for (int i = 0; i < items; i++) {
            update.octet(4).number(1).string("t").string("x");
        }
        return Messages.sync(Messages.UPDATE, update.number(0).toBytes());
    }

    @Test
    @Tag("long")
    void updateThatTakesQuadraticTime_isRefused_evenIfItWaitsFirst() {
        YEndpoint<String> usual = new YEndpoint<>(replica, (document, user) -> YAccess.WRITE);
        Browser forger = Browser.open(usual, "other", "eve");
        forger.session().receive(atOnePosition(1, 0, 8_000));
        forger.session().receive(atOnePosition(2, 1, 8_000));
        assertEquals(0, forger.closeCode);
        forger.session().receive(atOnePosition(2, 0, 1));
        assertEquals(YSession.TOO_LARGE, forger.closeCode);
        int length = ReplicatedYDocument.of(replica, "other")
                .read(document -> document.text("t").length());
        assertEquals(8_000, length);
    }

    @Test
    void readerWithAHugeStateVector_isRefused() {
        Browser reader = Browser.open(new YEndpoint<>(replica, (document, user) -> YAccess.READ), "page", "eve");
        reader.session().receive(Messages.sync(Messages.STATE_VECTOR, new byte[3 << 20]));
        assertEquals(YSession.TOO_LARGE, reader.closeCode);
    }

    @Test
    void deeplyNestedValues_areRefused() {
        ByteOutput update = new ByteOutput().number(1).number(1).number(5).number(0);
        update.octet(8).number(1).string("list").number(1);
        for (int depth = 0; depth < 10_000; depth++) {
            update.octet(117).number(1); // an array with one element
        }
        bad.session()
                .receive(Messages.sync(
                        Messages.UPDATE, update.octet(126).number(0).toBytes()));
        assertEquals(YSession.INVALID, bad.closeCode);
        ann.say(7, 1, "[".repeat(2_000) + "]".repeat(2_000));
        assertEquals(YSession.INVALID, ann.closeCode);
    }

    @Test
    void accessFunctionWithoutAnAnswer_refuses() {
        YEndpoint<String> byMap = new YEndpoint<>(
                replica, (document, user) -> Map.of("ann", YAccess.WRITE).get(user));
        assertEquals(YSession.FORBIDDEN, Browser.open(byMap, "page", "eve").closeCode);
    }
}
