// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.history.Revision;
import org.crdt4j.spaces.presence.PresenceExchange;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Editors at several processes on one store. The token is the name of the user. */
final class DocumentsInSpacesTest {

    private static final String SPACE = "doc/notes";

    private final AtomicLong now = new AtomicLong();
    private final Processes processes = new Processes(new MemoryStore());
    private final Running first = processes.start(SpacesBuilder::keepHistory);
    private final List<YEditors> started = new ArrayList<>();
    private final YEditors dublin = editors(first);

    /* The grants last, since some tests let time pass for as long as they wait. */
    private YEditors editors(Running process) {
        return start(YEditors.builder(process.spaces())
                .access(request -> YGrant.write(request.token()).validFor(Duration.ofDays(3_650))));
    }

    private YEditors start(YEditors.Builder builder) {
        builder.nanoTime = now::get;
        YEditors editors = builder.build();
        started.add(editors);
        return editors;
    }

    @AfterEach
    void close() {
        started.forEach(YEditors::close);
        processes.close();
    }

    private static Page open(YEditors editors, String user) {
        return new Page(editors, "notes", user).saved();
    }

    private static String text(YEditors editors) {
        return editors.document("notes").read(document -> document.text("notes").value());
    }

    @Test
    void edit_isAcknowledgedAndPassedOn_onlyWhenItIsStored() {
        Page ann = open(dublin, "ann");
        Page bob = open(dublin, "bob");
        Line.Held commit = first.line().holdBefore("append");
        ann.type("Hello");
        dublin.document("notes").update(document -> document.text("notes").insert(0, "> "));
        commit.awaitArrival();
        Page carol = new Page(dublin, "notes", "carol").read();
        assertEquals(1, ann.read().unsynced);
        assertEquals("", bob.read().text());
        assertFalse(carol.isSynced);
        commit.resume();
        ann.saved().until(() -> ann.text().equals("> Hello"));
        bob.until(() -> bob.text().equals("> Hello"));
        assertEquals("> Hello", carol.saved().text());
    }

    @Test
    void cursorAfterAKeystroke_isSentTogetherWithIt() {
        Page ann = open(dublin, "ann");
        Page bob = open(dublin, "bob");
        Line.Held commit = first.line().holdBefore("append");
        ann.type("Hello");
        commit.awaitArrival();
        ann.say(7, 1, "4");
        ann.say(7, 2, "5");
        commit.resume();
        until(() -> !bob.groups.isEmpty()); // without a tick, which would send the cursor alone
        assertEquals(List.of(2), List.copyOf(bob.groups));
        assertEquals("Hello", bob.read().text());
        assertEquals(Map.of(7L, "5"), bob.present);
    }

    @Test
    void cursorsAndDepartures_arriveWhileTheStoreDoesNotAnswer() {
        Page ann = open(dublin, "ann");
        Page bob = open(dublin, "bob");
        Line.Held commit = first.line().holdBefore("append");
        ann.type("Hello");
        commit.awaitArrival();
        ann.say(7, 1, "5");
        bob.until(() -> bob.present.containsKey(7L));
        ann.leave();
        bob.until(bob.present::isEmpty);
        assertEquals("", bob.text());
        commit.resume();
    }

    @Test
    void slowLoad_synchronisesNobodyEarly_andHoldsUpNoOtherDocument() {
        Page ann = open(editors(processes.start()), "ann");
        ann.type("Hello");
        ann.saved();
        Line.Held load = first.line().holdBefore("read");
        CompletableFuture<Page> bob = CompletableFuture.supplyAsync(() -> open(dublin, "bob"));
        load.awaitArrival();
        new Page(dublin, "other", "carol").saved();
        assertFalse(bob.isDone());
        load.resume();
        assertEquals("Hello", Processes.done(bob).text());
    }

    @Test
    @Tag("long")
    void openDocuments_stopGrowingWellAboveTheBudget() {
        int budget = 1 << 20;
        Running small = processes.start(builder -> builder.memory(budget));
        YEditors editors = editors(small);
        List<Page> pages = List.of(new Page(editors, "one", "ann").saved(), new Page(editors, "two", "ann").saved());

        for (int paste = 0; paste < 200; paste++) {
            Page page = pages.get(paste % 2);
            page.type("x".repeat(50_000));
            page.read();
            String space = paste % 2 == 0 ? "doc/one" : "doc/two";
            Processes.stored(small.space(space), () -> {});
        }

        assertTrue(
                small.spaces().stats().memory() < 4L * budget,
                small.spaces().stats().toString());
        int length =
                editors.document("one").read(document -> document.text("notes").length());
        assertTrue(length > 100_000 && length < 2 * budget, length + " characters");
    }

    @Test
    @Tag("long")
    void editorsThatLackMemory_areToldSo_andAreAskedAgainWhenThereIsRoom() {
        Running small = processes.start(builder -> builder.memory(1 << 20).patience(Duration.ofMillis(100)));
        YEditors editors = editors(small);
        Page ann = new Page(editors, "one", "ann").saved();
        List<String> heard = new CopyOnWriteArrayList<>();
        SocketSession bob = openPlain(editors, "two", heard);
        editors.document("one").update(document -> document.text("notes").insert(0, "x".repeat(4 << 20)));
        small.space("doc/one").confirm(() -> {}).join();
        // The text counts once it is measured, which another thread may still be doing.
        // Until then, its bound is 40 times its size.
        Line.until(() -> small.spaces().stats().memory() < (16 << 20));
        YDocument page = new YDocument();
        page.text("notes").insert(0, "Hello");

        bob.receive(Messages.sync(Messages.UPDATE, page.encode()));
        Line.until(() -> heard.stream().anyMatch(each -> each.endsWith("the server has no memory for this edit now")));
        ann.type("a");
        ann.type("b");
        String notice = "{\"crdt4j\":\"no-memory\",\"reason\":\"the server has no memory for this edit now\"}";
        ann.until(() -> ann.events.contains(notice));
        assertEquals(List.of("read-write", notice), ann.events);
        assertEquals(2, ann.unsynced);
        List<String> refused = new CopyOnWriteArrayList<>();
        openPlain(editors, "three", refused);
        Line.until(() -> refused.contains("the server has no memory for this document now"));

        ann.leave();
        small.space("doc/one").delete();
        heard.clear();
        Line.until(() -> {
            now.addAndGet(Duration.ofSeconds(1).toNanos());
            editors.tick();
            return heard.stream().anyMatch(each -> each.startsWith("\0\0"));
        });
    }

    @Test
    void pasteThatIsNotMeasuredYet_getsNoTypingInOtherDocumentsRefused() {
        YEditors editors = editors(processes.start(builder -> builder.memory(2 << 20)));
        Page ann = new Page(editors, "poster", "ann").saved();
        Page bob = new Page(editors, "notes", "bob").saved();
        Subscription typing = editors.document("poster").onChange(change -> bob.type("x"));
        ann.type("A".repeat(150_000));
        ann.saved();
        typing.close();
        assertEquals(List.of("read-write"), bob.until(() -> !bob.text().isEmpty()).events);
        assertEquals("x", text(editors));
    }

    /** Opens a document as y-websocket does, and notes the messages and the reason for closing as text. */
    private static SocketSession openPlain(YEditors editors, String name, List<String> heard) {
        SocketSession session =
                editors.open(Handshake.of("/" + name + "?token=bob", Map.of(), null), new SocketConnection() {
                    @Override
                    public void send(byte[] message) {
                        heard.add(new String(message, StandardCharsets.ISO_8859_1));
                    }

                    @Override
                    public long queuedBytes() {
                        return 0;
                    }

                    @Override
                    public void close(int code, String reason) {
                        heard.add(reason);
                    }
                });
        session.receive(Messages.sync(Messages.STATE_VECTOR, new YDocument().stateVector()));
        Line.until(() -> !heard.isEmpty());
        return session;
    }

    @Test
    void storeThatDoesNotAnswer_letsTheBrowserTryAgain() {
        first.line().cut();
        Page ann = new Page(dublin, "notes", "ann").read();
        assertEquals(YSession.FAILED, ann.closeCode);
        assertFalse(ann.isSynced);
        first.line().mend();
        ann.connect(dublin);
        ann.saved();
    }

    @Test
    void keptDocument_isRestoredForConnectedEditors() {
        YEditors keeping = YEditors.builder(first.spaces())
                .access(request -> YGrant.write("ann"))
                .keepDeleted()
                .build();
        Page ann = open(keeping, "ann");
        assertFalse(keeping.document("notes").read(YDocument::keepsDeleted));
        ann.type("Hello");
        ann.saved();
        var history = first.spaces().space(SPACE).history();
        history.label("greeting");
        dublin.document("notes").update(document -> document.text("notes").delete(0, 5));
        ann.until(() -> ann.text().isEmpty());
        byte[] state = dublin.document("notes").read(YDocument::encode);
        assertTrue(new String(state, StandardCharsets.ISO_8859_1).contains("Hello"));
        history.restore(history.at("greeting"));
        ann.until(() -> ann.text().equals("Hello"));
    }

    @Test
    @Tag("slow")
    void document_isUnloadedAfterItsLastEditor() {
        Page ann = open(dublin, "ann");
        ann.type("Hello");
        assertEquals(1, first.spaces().stats().loaded());
        ann.leave();
        until(() -> first.spaces().stats().loaded() == 0);
        assertEquals("Hello", open(dublin, "bob").text());
    }

    @Test
    void twoProcesses_shareEditsCursorsAndBroadcasts_andStoreOnlyTheEdits() {
        YEditors madrid = editors(processes.start());
        Page ann = open(dublin, "ann");
        ann.say(7, 1, "\"Ann\"");
        Page bob = open(madrid, "bob");
        bob.until(() -> bob.present.containsKey(7L));
        bob.say(8, 1, "\"Bob\"");
        bob.type("Hello");
        ann.until(() -> ann.present.containsKey(8L) && ann.text().equals("Hello"));
        madrid.broadcast("notes", "reload");
        ann.until(() -> ann.events.contains("reload"));
        now.addAndGet(ReplicatedPresence.PAUSE.toNanos());
        bob.leave();
        ann.until(() -> ann.present.equals(Map.of(7L, "\"Ann\"")));
        assertEquals(1, processes.store.heads(List.of(SPACE)).get(SPACE).position());
    }

    @Test
    void readerAtAnotherProcess_movesOnlyItsOwnCursor() {
        YEditors madrid =
                start(YEditors.builder(processes.start().spaces()).access(request -> YGrant.read(request.token())));
        Page ann = open(dublin, "ann");
        Page bob = open(dublin, "bob");
        ann.say(7, 1, "\"Ann\"");
        bob.say(8, 1, "\"Bob\"");
        Line.Held answer = first.line().holdBefore("signal");
        Page eve = open(madrid, "eve");
        eve.say(7, 100, "\"before Madrid knows of Ann\"");
        answer.resume();
        eve.until(() -> eve.present.containsKey(8L));
        eve.say(8, 100, "\"after it knows of Bob\"");
        assertEquals("\"Bob\"", eve.read().present.get(8L));

        Page moved = open(madrid, "bob");
        moved.say(9, 1, "{}"); // otherwise all are asked to renew their states
        moved.say(8, 2, "\"moved\"");
        now.addAndGet(ReplicatedPresence.PAUSE.toNanos());
        madrid.tick();
        ann.until(() -> !"\"Bob\"".equals(ann.present.get(8L)));
        assertEquals(Map.of(7L, "\"Ann\"", 8L, "\"moved\"", 9L, "{}"), ann.present);
    }

    @Test
    void browserThatReturns_makesIdleUsersAtAllProcessesRenewTheirStates() {
        Page ann = open(dublin, "ann");
        ann.say(7, 1, "\"Ann\"");
        YEditors madrid = editors(processes.start());
        Page bob = open(madrid, "bob");
        bob.type("Hello");
        bob.saved().say(8, 1, "\"Bob\"");
        assertEquals(List.of("read-write"), bob.read().events);
        bob.connect(madrid);
        bob.say(8, 1, "\"Bob\"");
        bob.saved();
        ann.until(() -> ann.events.contains("asked for awareness"));
        assertFalse(ann.present.containsKey(7L), "its own removal makes a browser raise its clock");
    }

    @Test
    void cursorAtOneProcess_sendsNoSignals() {
        Page ann = open(dublin, "ann");
        for (int clock = 1; clock <= 20; clock++) {
            now.addAndGet(ReplicatedPresence.PAUSE.toNanos());
            ann.say(7, clock, "{}");
        }
        Line.Held last = first.line().holdAfter("signal");
        dublin.broadcast("notes", "last");
        last.awaitArrival();
        assertTrue(first.line().calls("signal") <= 2, "the greeting and the broadcast");
        last.resume();
    }

    @Test
    void usersOfASilentProcess_disappear() {
        Running silent = processes.start();
        Page ann = open(editors(silent), "ann");
        ann.say(7, 1, "\"Ann\"");
        Page bob = open(dublin, "bob");
        bob.until(() -> bob.present.containsKey(7L));
        silent.line().holdBefore("signal"); // or it would answer each greeting
        bob.until(() -> now.addAndGet(PresenceExchange.REPEAT_INTERVAL.toNanos()) > 0 && bob.present.isEmpty());
    }

    @Test
    void afterAFence_browsersSendAgainWhatWasLost_andNeverSawTheServersLostEdit() {
        Page ann = open(dublin, "ann");
        Line.Held commit = first.line().holdBefore("append");
        ann.type("Hello");
        commit.awaitArrival();
        dublin.document("notes").update(document -> document.text("notes").insert(0, "lost"));
        first.line().loseLease();
        YEditors madrid = editors(processes.start());
        commit.resume();
        ann.until(() -> ann.closeCode == YSession.RECONNECT);
        assertEquals(1, ann.unsynced);
        ann.connect(dublin);
        ann.saved();
        until(() -> text(madrid).equals("Hello"));
        madrid.document("notes").update(document -> document.text("notes").insert(0, "> "));
        ann.until(() -> ann.text().equals("> Hello"));
    }

    @Test
    void serverEdits_keepTheirClientId_acrossRestarts() {
        for (int start = 0; start < 3; start++) {
            Running process = processes.start();
            editors(process)
                    .document("notes")
                    .update(document -> document.text("notes").insert(0, "x"));
            process.spaces().close();
        }
        assertEquals("xxx", text(dublin));
        assertEquals(
                1,
                Messages.clocksOf(dublin.document("notes").read(YDocument::stateVector))
                        .size());
    }

    @Test
    void history_namesTheUsers_evenInOneCommit() {
        Page ann = open(dublin, "ann");
        Page bob = open(dublin, "bob\n");
        Line.Held commit = first.line().holdBefore("append");
        ann.type("a");
        commit.awaitArrival();
        bob.type("b");
        dublin.document("notes").update(document -> document.text("notes").insert(0, "j"));
        ann.type("x".repeat(300_000));
        commit.resume();
        ann.saved();
        assertEquals(
                List.of("ann", "process-0", "bob?", "ann"),
                first.space(SPACE).history().revisions(10).stream()
                        .map(Revision::author)
                        .toList());
    }

    @Test
    void deletedSpace_closesItsDocument_andNoCopyBringsItBack() {
        Page ann = open(dublin, "ann");
        ann.type("Hello");
        ann.saved();
        processes.start().space(SPACE).delete();
        ann.until(() -> ann.events.contains("closed: the document was deleted"));
        ann.events.clear();
        ann.connect(dublin);
        ann.until(() -> ann.events.contains("closed: the document was deleted"));
        assertEquals("", open(dublin, "bob").text());
    }

    @Test
    void pageThatOpenedANameAfterItsDeletion_keepsItsOfflineEdits_untilTheNextOne() {
        Processes.stored(first.space(SPACE), first.space(SPACE).counter("n")::increment);
        first.space(SPACE).delete();
        Page ann = open(dublin, "ann");
        ann.say(7, 1, "{}");
        ann.leave();
        YDocument offline = new YDocument(7);
        offline.text("notes").insert(0, "Hello");
        ann.document.apply(offline.encode());
        ann.connect(dublin);
        assertFalse(ann.read().events.contains("closed: the document was deleted"));
        ann.saved().leave();
        assertEquals("Hello", text(dublin));

        first.space(SPACE).delete();
        ann.connect(dublin);
        assertTrue(ann.read().events.contains("closed: the document was deleted"));
    }

    @Test
    void grantThatEnds_isRenewedWithANewToken_orEndsTheConnection() {
        YEditors.Builder builder = YEditors.builder(first.spaces())
                .access(request -> (request.token().equals("new") ? YGrant.read("ann") : YGrant.write("ann"))
                        .validFor(Duration.ofMinutes(5)));
        YEditors editors = start(builder);
        Page ann = open(editors, "old");
        Page asleep = open(editors, "old");
        ann.token = "new";
        now.addAndGet(Duration.ofSeconds(280).toNanos());
        assertEquals(List.of("read-write", "readonly"), ann.read().events);
        now.addAndGet(Duration.ofSeconds(20).toNanos());
        assertEquals(0, ann.read().closeCode);
        assertEquals(YSession.RECONNECT, asleep.closeCode);
    }

    @Test
    void requestedToken_getsNoAnswer_butOneThatThePageSendsByItselfDoes() {
        YEditors editors = start(YEditors.builder(first.spaces())
                .access(request -> YGrant.write("ann").validFor(Duration.ofMinutes(5))));
        Page ann = open(editors, "ann");
        for (int renewal = 0; renewal < 3; renewal++) {
            now.addAndGet(Duration.ofSeconds(280).toNanos());
            editors.tick();
            if (renewal == 1) {
                editors.accessChanged(); // the grant is replaced while the request is on its way
            }
            assertEquals(List.of("read-write"), ann.read().events);
            assertEquals(0, ann.closeCode);
        }
        ann.sendToken();
        assertEquals(List.of("read-write", "read-write"), ann.read().events);
    }

    @Test
    void grantThatHasEnded_acceptsNoEdit_althoughTheTimerIsLate() {
        YEditors editors = start(YEditors.builder(first.spaces())
                .access(request -> YGrant.write("ann").validFor(Duration.ofMinutes(5))));
        Page ann = open(editors, "ann");
        now.addAndGet(Duration.ofMinutes(5).toNanos());
        ann.type("late");
        assertEquals(YSession.RECONNECT, ann.closeCode);
        assertEquals("", text(editors));
    }

    @Test
    void strangerWhoReadsNoRefusals_isDisconnected_butNoSlowUser() {
        YEditors editors = start(YEditors.builder(first.spaces())
                .access(request -> request.token().equals("ann") ? YGrant.write("ann") : YGrant.none()));
        Page ann = open(editors, "ann");
        Page stranger = new Page(editors, "notes", "wrong");
        assertEquals(0, stranger.closeCode);
        for (Page page : List.of(ann, stranger)) {
            page.queuedBytes = 1 << 20;
            page.sendToken();
        }
        assertEquals(0, ann.closeCode);
        assertEquals(YSession.RECONNECT, stranger.closeCode);
    }

    @Test
    void largeMessages_needAGrant_andOnlyWritersGetAllTheMemory() {
        YEditors editors = start(YEditors.builder(first.spaces()).access(request -> switch (request.token()) {
            case "ann" -> YGrant.write("ann");
            case "bob" -> YGrant.read("bob");
            default -> YGrant.none();
        }));
        List<SocketSession> sockets = Stream.of("ann", "bob", "eve")
                .map(user -> new Page(editors, "notes", user).session)
                .toList();
        assertEquals(
                List.of(18, 18, 2),
                sockets.stream().map(each -> each.maxMessageBytes() >> 20).toList());
        assertEquals(
                List.of(true, false, false),
                sockets.stream().map(SocketSession::mayWrite).toList());
    }

    @Test
    void fullDocument_takesTheRefusedEdits_whenThereIsRoomAgain() {
        YEditors.Builder builder = YEditors.builder(first.spaces())
                .access(request -> YGrant.write(request.token()))
                .limits(YLimits.defaults().withDocumentBytes(10_000));
        YEditors editors = start(builder);
        Page ann = open(editors, "ann");
        ann.type("x".repeat(9_000));
        ann.saved().type("y".repeat(5_000));
        ann.type("!");
        assertEquals(2, ann.read().unsynced);
        ann.document.text("notes").delete(0, 9_000);
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        ann.saved();
        assertEquals("y".repeat(5_000) + "!", text(editors));
        assertEquals(List.of("read-write", HeapLimitTest.FULL), ann.events);

        ann.type("z".repeat(9_000));
        assertEquals(List.of("read-write", HeapLimitTest.FULL, HeapLimitTest.FULL), ann.read().events);
    }

    @Test
    @Tag("long")
    void editorsWhoComeAndGoAtOnce_loseNothing_andLeaveNothingLoaded() {
        Running second = processes.start(SpacesBuilder::keepHistory);
        List<YEditors> servers = List.of(dublin, editors(second));
        int rounds = Scale.of(30, 300);
        List<CompletableFuture<Void>> users = IntStream.range(0, 4)
                .mapToObj(seed -> CompletableFuture.runAsync(
                        () -> comeAndGo(servers, seed, rounds), task -> new Thread(task).start()))
                .toList();
        users.forEach(Processes::done);
        until(() -> first.spaces().stats().loaded() + second.spaces().stats().loaded() == 0);
        assertEquals(4 * rounds, open(dublin, "reader").text().length());
    }

    private static void comeAndGo(List<YEditors> servers, int seed, int rounds) {
        SplittableRandom random = new SplittableRandom(seed);
        Page page = open(servers.get(0), "user " + seed);
        for (int round = 1; round <= rounds; round++) {
            page.type("x");
            page.say(seed, round, "{}");
            if (random.nextBoolean()) {
                page.connect(servers.get(random.nextInt(2)));
            }
            if (random.nextInt(4) == 0) {
                page.saved();
            }
            assertEquals(0, page.closeCode, "seed " + seed);
        }
        page.saved().leave();
    }

    @Test
    @Tag("long")
    void offlineEditsOfAWholeDocument_arriveInOneMessage() {
        YDocument offline = new YDocument();
        int pictures = Scale.isFull() ? 15 : 2;
        for (int picture = 0; picture < pictures; picture++) {
            offline.map("files").put("picture" + picture, "A".repeat(1 << 20));
        }
        Page ann = open(dublin, "ann");
        ann.document.apply(offline.encode());
        ann.connect(dublin);
        ann.saved();
        assertEquals(
                pictures,
                open(editors(processes.start(SpacesBuilder::keepHistory)), "bob")
                        .document
                        .map("files")
                        .keys()
                        .size());
        assertEquals("ann", first.space(SPACE).history().revisions(1).get(0).author());
    }
}
