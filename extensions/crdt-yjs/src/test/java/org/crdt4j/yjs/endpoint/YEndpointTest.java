// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class YEndpointTest {

    private static final String PAGE = "page";

    private final Replica replica =
            Replica.builder("dublin").type(ReplicatedYDocument.type()).open();
    private final YEndpoint<YAccess> endpoint = new YEndpoint<>(replica, (document, user) -> user, 10_000);

    @AfterEach
    void close() {
        replica.close();
    }

    private Browser open(YAccess access) {
        return Browser.open(endpoint, PAGE, access);
    }

    private String onServer() {
        return ReplicatedYDocument.of(replica, PAGE)
                .read(document -> document.text("notes").value().toString());
    }

    @Test
    void browsersAndJavaCode_editOneDocument() {
        Browser ann = open(YAccess.WRITE);
        ann.type("Hello");
        Browser bob = open(YAccess.WRITE);
        assertEquals("Hello", bob.text());
        bob.type(" Dublin");
        ReplicatedYDocument.of(replica, PAGE)
                .update(document -> document.text("notes").insert(0, "> "));
        assertEquals("> Hello Dublin", ann.text());
        assertEquals("> Hello Dublin", bob.text());
        assertEquals("> Hello Dublin", onServer());
    }

    @Test
    void browserThatWasOffline_bringsWhatItHas() {
        Browser ann = open(YAccess.WRITE);
        ann.type("Hello");
        ann.session().close();
        ann.document.text("notes").insert(5, "!");
        Browser again = Browser.open(endpoint, PAGE, YAccess.WRITE);
        again.document.apply(ann.document.encode());
        ann.document.text("notes").insert(0, "> ");
        again.document.apply(ann.document.encode());
        again.sent.add(Messages.sync(Messages.STATE_VECTOR, new byte[] {0}));
        assertEquals("> Hello!", again.text());
        assertEquals("> Hello!", onServer());
    }

    @Test
    void browsersAtTwoNodes_editOneDocument() {
        try (Replica other =
                Replica.builder("madrid").type(ReplicatedYDocument.type()).open()) {
            Browser ann = open(YAccess.WRITE);
            Browser bob = Browser.open(new YEndpoint<String>(other, (name, user) -> YAccess.WRITE), PAGE, "bob");
            ann.type("Hello");
            replica.deltasSince(other.version()).forEach(other::receive);
            assertEquals("Hello", bob.text());
            bob.type(" Madrid");
            other.deltasSince(replica.version()).forEach(replica::receive);
            assertEquals("Hello Madrid", ann.text());
        }
    }

    @Test
    void reader_seesAndCannotEdit() {
        Browser ann = open(YAccess.WRITE);
        Browser reader = open(YAccess.READ);
        ann.type("Hello");
        assertEquals("Hello", reader.text());
        reader.type("x");
        assertEquals(List.of("this document is read-only"), reader.denied);
        assertEquals("Hello", ann.text());
        reader.session().setAccess(YAccess.WRITE);
        reader.type("y");
        assertEquals("Helloxy", ann.text());
        ann.session().setAccess(YAccess.NONE);
        assertEquals(YSession.FORBIDDEN, ann.closeCode);
        assertEquals(1, endpoint.sessions(PAGE));
    }

    @Test
    void readerWhoReturnsWithEdits_isToldOfTheRefusal() {
        open(YAccess.WRITE).type("Hello");
        YDocument copy = new YDocument();
        copy.apply(open(YAccess.READ).document.encode());
        assertEquals(List.of(), Browser.open(endpoint, PAGE, YAccess.READ, copy).denied);

        copy.text("notes").insert(0, "offline");
        assertEquals(List.of("this document is read-only"), Browser.open(endpoint, PAGE, YAccess.READ, copy).denied);
    }

    @Test
    void slowBrowser_isToldOfARefusalWhenItReadsAgain() {
        Browser reader = open(YAccess.READ);
        reader.isReady = false;
        reader.type("x");
        reader.type("y");
        reader.isReady = true;
        endpoint.resume();
        reader.talk();
        assertEquals(List.of("this document is read-only"), reader.denied);
    }

    @Test
    void strangers_areClosedAtOnce() {
        Browser stranger = open(YAccess.NONE);
        assertEquals(YSession.FORBIDDEN, stranger.closeCode);
        assertEquals(0, endpoint.sessions(PAGE));
        assertEquals(Map.of(), stranger.document.value());
    }

    @Test
    void slowBrowser_getsWhatItLacksInOne() {
        Browser ann = open(YAccess.WRITE);
        Browser slow = open(YAccess.WRITE);
        ann.type("Hello");
        assertEquals("Hello", slow.text());
        slow.isReady = false;
        for (int i = 0; i < 100; i++) {
            ann.type(" " + i);
        }
        ann.document.text("notes").delete(0, 5);
        ann.talk();
        assertEquals(0, slow.sent.size());
        endpoint.resume();
        assertEquals(0, slow.sent.size());
        slow.isReady = true;
        endpoint.resume();
        assertEquals(1, slow.sent.size());
        assertTrue(slow.sent.getFirst().length < 500, "only what it lacks");
        assertEquals(ann.text(), slow.text());
        assertFalse(slow.document.isWaiting());
        ann.type("!");
        assertEquals(ann.text(), slow.text());
    }

    @Test
    void presence_isSeenUntilTheBrowserLeaves() {
        Browser ann = open(YAccess.WRITE);
        ann.say(7, 1, "{\"name\":\"Ann\"}");
        Browser bob = open(YAccess.READ);
        assertEquals(Map.of(7L, "{\"name\":\"Ann\"}"), bob.present);
        bob.say(7, 9, "{\"name\":\"forged\"}");
        bob.say(8, 1, "{\"name\":\"Bob\"}");
        ann.talk();
        assertEquals(Map.of(7L, "{\"name\":\"Ann\"}", 8L, "{\"name\":\"Bob\"}"), ann.present);
        ann.session().close();
        bob.talk();
        assertEquals(Map.of(8L, "{\"name\":\"Bob\"}"), bob.present);
    }

    @Test
    void hostileMessages_closeOnlyTheirConnection() {
        Browser ann = open(YAccess.WRITE);
        ann.type("Hello");
        assertCloses(YSession.INVALID, new byte[] {0, 2, 3, (byte) 200, 1, 1});
        assertCloses(YSession.INVALID, new byte[] {0, 9, 0});
        assertCloses(YSession.INVALID, new byte[] {0});
        assertCloses(YSession.INVALID, presence(7, "{\"name\""));
        assertCloses(YSession.TOO_LARGE, new byte[20_000]);
        YDocument large = new YDocument();
        large.text("notes").insert(0, "x".repeat(20_000));
        assertCloses(YSession.TOO_LARGE, Messages.sync(Messages.UPDATE, large.encode()));
        ann.type("!");
        assertEquals("Hello!", onServer());
        assertEquals(1, endpoint.sessions(PAGE));
    }

    @Test
    void emptyMessage_isAHeartbeat() {
        Browser ann = open(YAccess.WRITE);
        ann.session().receive(new byte[0]);
        ann.type("Hello");
        assertEquals("Hello", onServer());
    }

    private static byte[] presence(long client, String state) {
        ByteOutput states = new ByteOutput().number(1).number(client).number(1).string(state);
        return new ByteOutput().octet(Messages.PRESENCE).part(states).toBytes();
    }

    private void assertCloses(int code, byte[] message) {
        Browser hostile = open(YAccess.WRITE);
        hostile.session().receive(message);
        assertEquals(code, hostile.closeCode);
        hostile.session().receive(message);
    }

    @Test
    void floodOfClients_costsOnlyTheirAwareness() {
        Browser hostile = open(YAccess.WRITE);
        for (int client = 0; client < 400; client++) {
            hostile.say(client, 1, "{}");
        }
        hostile.type("Hello");
        assertEquals("Hello", onServer());
        assertEquals(60_000 / 202, open(YAccess.READ).present.size());
    }
}
