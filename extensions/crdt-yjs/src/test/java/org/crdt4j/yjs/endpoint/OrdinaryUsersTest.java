// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What honest browsers do, however unusual, never ends their editing. */
final class OrdinaryUsersTest {

    private long now;
    private final Replica replica = Replica.builder("dublin").open();
    private final YEndpoint<String> endpoint = new YEndpoint<>(
            replica, (document, user) -> YAccess.WRITE, YLimits.defaults().withDocumentBytes(100_000), () -> now);

    @AfterEach
    void close() {
        replica.close();
    }

    private Browser open(String user) {
        return Browser.open(endpoint, "page", user);
    }

    @Test
    void repeatedStatesOfUsersWhoHaveLeft_areIgnored() {
        Browser bystander = open("ann");
        for (int client = 1; client <= 20; client++) {
            Browser other = open("bob");
            other.say(client, 1, "{}");
            other.session().close();
            bystander.say(client, 1, "{}");
        }
        assertEquals(0, bystander.closeCode);
        assertEquals(Map.of(), open("carol").present);
    }

    @Test
    void cursor_survivesAChangeOfNetwork_evenIfItHasNotMoved() {
        Browser watcher = open("bob");
        watcher.say(8, 1, "\"Bob\"");
        Browser dead = open("ann");
        dead.say(7, 1, "\"old\"");
        Browser again = open("ann");
        again.say(7, 1, "\"old\"");
        watcher.say(7, 1, "\"old\"");
        dead.session().close();
        watcher.talk();
        assertEquals("\"old\"", watcher.present.get(7L));
        open("ann").say(7, 2, "\"new\"");
        again.session().close();
        watcher.talk();
        assertEquals("\"new\"", watcher.present.get(7L));
    }

    @Test
    void largeAwareness_costsOnlyThatState() {
        Browser ann = open("ann");
        ann.say(7, 1, '"' + "x".repeat(20_000) + '"');
        ann.say(7, 2, '"' + "x".repeat(200_000) + '"');
        ann.type("Hello");
        Browser bob = open("bob");
        assertEquals("Hello", bob.text());
        assertEquals(20_002, bob.present.get(7L).length());
    }

    @Test
    void localCopyThatIsSentAgain_doesNotCountTwice() {
        Browser ann = open("ann");
        ann.type("x".repeat(80_000));
        YDocument stored = new YDocument();
        stored.apply(ann.document.encode());
        ann.session().receive(Messages.sync(Messages.UPDATE, stored.encode()));
        stored.text("notes").insert(0, "offline");
        ann.session().receive(Messages.sync(Messages.UPDATE, stored.encode()));
        assertTrue(ann.text().startsWith("offline"));
        assertEquals(List.of(), ann.denied);
    }

    /* The long text is above the sizes up to which a message counts as small. */
    static IntStream lengths() {
        return IntStream.of(10, Scale.isFull() ? 3_000_000 : 300_000);
    }

    @ParameterizedTest
    @MethodSource("lengths")
    void readerWhoseLocalCopyIsReadLate_isRefusedOnlyWhatItHasEdited(int length) {
        YEndpoint<YAccess> byAccess = new YEndpoint<>(replica, (document, access) -> access);
        Browser writer = Browser.open(byAccess, "page", YAccess.WRITE);
        writer.type("x".repeat(length));
        writer.document.text("notes").delete(0, 1);
        writer.talk();
        YDocument copy = new YDocument();
        copy.apply(writer.document.encode());
        Browser reader = Browser.open(byAccess, "page", YAccess.READ);

        reader.load(copy);
        assertEquals(List.of(), reader.denied);

        copy.text("notes").delete(0, 1);
        reader.load(copy);
        assertEquals(List.of("this document is read-only"), reader.denied);
        copy.text("notes").insert(0, "y");
        reader.load(copy);
        assertEquals(2, reader.denied.size());
        assertEquals("x".repeat(length - 1), writer.text());
    }

    @Test
    void localCopyWithThousandsOfPastSessions_isAccepted() {
        ByteOutput update = new ByteOutput().number(2_000);
        for (int client = 0; client < 2_000; client++) {
            update.number(1)
                    .number(client)
                    .number(0)
                    .octet(4)
                    .number(1)
                    .string("t" + client)
                    .string("x");
        }
        Browser ann = open("ann");
        ann.session().receive(Messages.sync(Messages.ANSWER, update.number(0).toBytes()));
        assertEquals(0, ann.closeCode);
        assertEquals(
                2_000,
                ReplicatedYDocument.of(replica, "page").read(YDocument::names).size());
    }

    @Test
    void browserThatIsAlone_hearsSomethingBeforeItGivesUp() {
        Browser ann = open("ann");
        for (int second = 0; second < 25; second++) {
            now += Duration.ofSeconds(1).toNanos();
            endpoint.resume();
        }
        assertFalse(ann.sent.isEmpty());
    }

    @Test
    void editsThatWereQueuedOffline_earnNoReceiptThatALaterEditCouldTake() {
        YEditors editors =
                YEditors.builder(replica).access(request -> YGrant.write("ann")).build();
        Page ann = new Page(editors, "notes", "").saved();
        ann.leave();
        ann.type("a");
        ann.type("b");
        ann.connect(editors);
        ann.type("c");
        assertEquals(0, ann.read().unsynced);
        assertEquals("abc", new Page(editors, "notes", "").saved().text());
    }

    @Test
    void nodeWithoutTheDataOfItsCluster_synchronisesNobody() {
        Subscription joining = replica.parts().succession().hasDataWhen(() -> false);
        Page ann = new Page(
                YEditors.builder(replica).access(request -> YGrant.write("ann")).build(), "notes", "");
        ann.type("!");
        assertFalse(ann.read().isSynced);
        assertEquals(2, ann.unsynced);
        joining.close();
        ann.saved();
    }
}
