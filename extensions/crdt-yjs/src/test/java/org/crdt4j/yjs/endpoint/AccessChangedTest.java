// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Phaser;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link YEditors#accessChanged} while other calls of the access function are under way. */
final class AccessChangedTest {

    private final Processes processes = new Processes(new MemoryStore());
    private final Workers threads = Workers.unlimited("browser", new ThreadFailure("the test", "Repeat it"));
    private volatile Function<YRequest, YGrant> access;
    private final YEditors editors = YEditors.builder(processes.start().spaces())
            .access(request -> access.apply(request))
            .build();

    @AfterEach
    void close() {
        threads.close();
        editors.close();
        processes.close();
    }

    private CompletableFuture<Page> open(String user) {
        return CompletableFuture.supplyAsync(() -> new Page(editors, "notes", user), threads);
    }

    @Test
    void twoAccessFunctionsThatCallItAtOnceBothReturn() {
        Phaser bothAreAsked = new Phaser(2);
        Set<String> invited = ConcurrentHashMap.newKeySet();
        access = request -> {
            if (invited.add(request.token())) {
                bothAreAsked.arriveAndAwaitAdvance();
                editors.accessChanged("notes");
            }
            return YGrant.write(request.token());
        };
        CompletableFuture<Page> ann = open("ann");
        CompletableFuture<Page> bob = open("bob");
        assertEquals(List.of("read-write"), done(ann).saved().events);
        assertEquals(List.of("read-write"), done(bob).saved().events);
    }

    /** Lets the next call wait for an answer that the test gives later. The calls after it get another answer at once. */
    private CompletableFuture<YGrant> holdNextCall(Runnable cause, YGrant afterwards) {
        CompletableFuture<Void> isAsked = new CompletableFuture<>();
        CompletableFuture<YGrant> answer = new CompletableFuture<>();
        Queue<Supplier<YGrant>> first = new ConcurrentLinkedQueue<>(List.of(() -> {
            isAsked.complete(null);
            return answer.join();
        }));
        access = request -> {
            Supplier<YGrant> held = first.poll();
            return held == null ? afterwards : held.get();
        };
        cause.run();
        done(isAsked);
        return answer;
    }

    @Test
    void aRevocationDoesNotWaitForAnEarlierCall_whoseGrantThenCountsForNothing() {
        CompletableFuture<CompletableFuture<Page>> ann = new CompletableFuture<>();
        CompletableFuture<YGrant> earlier = holdNextCall(() -> ann.complete(open("ann")), YGrant.none());
        done(CompletableFuture.runAsync(editors::accessChanged, threads));
        earlier.complete(YGrant.write("ann"));

        assertEquals(YSession.RECONNECT, done(done(ann)).closeCode);
        assertEquals(List.of(), done(done(ann)).read().events);
        assertEquals(0, editors.sessions("notes"));
    }

    @Test
    void aGrantThatWasOvertakenLetsNoReaderWrite() {
        access = request -> YGrant.read("ann");
        Page ann = done(open("ann"));
        CompletableFuture<CompletableFuture<Void>> slow = new CompletableFuture<>();
        CompletableFuture<YGrant> earlier = holdNextCall(
                () -> slow.complete(CompletableFuture.runAsync(editors::accessChanged, threads)), YGrant.read("ann"));
        editors.accessChanged();
        earlier.complete(YGrant.write("ann"));
        done(done(slow));

        ann.type("Hello");
        assertEquals(List.of("readonly"), ann.read().events);
        assertEquals(
                "",
                editors.document("notes")
                        .read(document -> document.text("notes").value()));
    }

    @Test
    void aLowerAnswerThatWasOvertakenIsIgnored() {
        access = request -> YGrant.write("ann");
        Page ann = done(open("ann")).saved();
        CompletableFuture<CompletableFuture<Void>> slow = new CompletableFuture<>();
        CompletableFuture<YGrant> earlier = holdNextCall(
                () -> slow.complete(CompletableFuture.runAsync(editors::accessChanged, threads)), YGrant.write("ann"));
        editors.accessChanged();
        earlier.complete(YGrant.read("ann"));
        done(done(slow));

        ann.type("Hello");
        assertEquals(List.of("read-write"), ann.saved().events);
        assertEquals(0, ann.closeCode);
        assertEquals(
                "Hello",
                editors.document("notes")
                        .read(document -> document.text("notes").value()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEditorWhoseFirstTokenHasExpiredComesAgain_andOnlyTheRevokedOneLosesAccess(boolean isPublic) {
        Set<String> valid = ConcurrentHashMap.newKeySet();
        valid.addAll(List.of("ann 1", "bob 1", "cy 1"));
        YGrant withoutAToken = isPublic ? YGrant.read("guest") : YGrant.none();
        access = request -> valid.contains(request.token()) ? YGrant.write(request.token()) : withoutAToken;
        Page ann = done(open("ann 1")).saved();
        Page bob = done(open("bob 1")).saved();
        Page cy = done(open("cy 1")).saved();
        valid.removeAll(List.of("ann 1", "bob 1"));
        valid.add("ann 2");
        ann.token = "ann 2";

        editors.accessChanged("notes");

        assertEquals(
                List.of(YSession.RECONNECT, YSession.RECONNECT, 0),
                List.of(ann.closeCode, bob.closeCode, cy.closeCode));
        for (Page page : List.of(ann, bob)) {
            page.leave();
            page.type(page.token);
            page.connect(editors);
        }
        assertEquals("ann 2", ann.saved().text());
        bob.until(() -> bob.events.contains(isPublic ? "readonly" : "no access to this document"));
        assertEquals(0, bob.closeCode);
        assertEquals(
                "ann 2",
                editors.document("notes")
                        .read(document -> document.text("notes").value()));
    }
}
