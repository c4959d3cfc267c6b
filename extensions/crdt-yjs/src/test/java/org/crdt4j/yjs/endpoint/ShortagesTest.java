// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After a lack of heap or threads, a page has lost nothing on an open socket. A page whose socket is closed connects again, as providers do. */
@SuppressWarnings("try") // a refusal of threads is only closed
final class ShortagesTest {

    private final Processes processes = new Processes(new MemoryStore());
    private final Processes.Running process = processes.start();
    private final List<YEditors> started = new ArrayList<>();

    /* So many calls of the sockets, the clock and the access function succeed, and then so many lack heap. */
    private final AtomicInteger untilShortage = new AtomicInteger();
    private final AtomicInteger lacking = new AtomicInteger();

    @AfterEach
    void close() {
        lacking.set(0);
        started.forEach(YEditors::close);
        processes.close();
    }

    private void allocate() {
        if (untilShortage.getAndDecrement() <= 0 && lacking.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new OutOfMemoryError("injected");
        }
    }

    private YEditors start(YEditors.Builder builder) {
        builder.nanoTime = () -> {
            allocate();
            return System.nanoTime();
        };
        YEditors editors = builder.access(request -> {
                    allocate();
                    return YGrant.write("ann");
                })
                .build();
        started.add(editors);
        return editors;
    }

    private Page open(YEditors editors, String name) {
        Page page = new Page(editors, name, "token").saved();
        page.beforeCall = this::allocate;
        return page;
    }

    private static String stored(YEditors editors, String name) {
        return editors.document(name).read(document -> document.text("notes").value());
    }

    private static void reconnectUntil(YEditors editors, List<Page> pages, BooleanSupplier condition) {
        Line.until(pages, () -> {
            for (Page page : pages) {
                if (page.closeCode != 0) {
                    page.connect(editors);
                }
                page.read();
            }
            return condition.getAsBoolean();
        });
    }

    @Test
    void editThatIsDroppedBeforeItIsApplied_closesTheSocket_soThatLaterEditsDoNotWaitBehindIt() {
        YEditors editors = start(YEditors.builder(process.spaces()));
        Page page = open(editors, "notes");

        lacking.set(2); // once for the message, and once for closing the socket
        try {
            page.type("lost ");
        } catch (OutOfMemoryError toTheWebServer) {
            // It has no heap to close the socket either.
        }
        page.type("and waiting");

        Line.until(page, () -> page.closeCode == YSession.FAILED);
        page.connect(editors);
        page.saved();
        assertEquals("lost and waiting", stored(editors, "notes"));
        assertEquals(Optional.empty(), editors.threadFailure());
    }

    @Test
    void closingThatLacksHeap_isFinishedLater_sinceAClosedSessionDropsAllEdits() {
        YEditors editors = start(YEditors.builder(process.spaces()));
        Page page = open(editors, "notes");
        page.beforeCall = () -> {
            page.beforeCall = this::allocate;
            lacking.set(2);
            throw new IllegalStateException("the web server cannot send now");
        };

        editors.broadcast("notes", "hello");
        page.type("typed meanwhile");

        Line.until(page, () -> page.closeCode == YSession.FAILED);
        page.connect(editors);
        page.saved();
        assertEquals("typed meanwhile", stored(editors, "notes"));
    }

    @Test
    void shortageAtAnyCall_losesNoEditInEitherDirection_andLeavesNoEditorBehind() {
        AtomicInteger visits = new AtomicInteger();
        try (Replica replica = Replica.builder("dublin").open()) {
            for (YEditors.Builder builder : List.of(YEditors.builder(process.spaces()), YEditors.builder(replica))) {
                YEditors editors = start(builder.onConnect(editor -> visits.incrementAndGet())
                        .onDisconnect(editor -> visits.decrementAndGet()));
                for (int call = 0; call < 24; call++) {
                    editThroughAShortage(editors, "once-" + call, call, 1);
                }
                for (int call = 0; call < 24; call += 5) {
                    editThroughAShortage(editors, "longer-" + call, call, 3);
                }
                Line.until(() -> editors.openDocuments().isEmpty() && visits.get() == 0);
                assertEquals(Optional.empty(), editors.threadFailure());
            }
        }
    }

    private void editThroughAShortage(YEditors editors, String name, int call, int calls) {
        Page ann = open(editors, name);
        Page bob = open(editors, name);
        untilShortage.set(call);
        lacking.set(calls);
        ann.type("a");
        try {
            bob.connect(editors);
        } catch (OutOfMemoryError toTheWebServer) {
            bob.closeCode = YSession.FAILED; // it has got no session for the socket
        }
        bob.type("b");
        ann.type("c");
        lacking.set(0);
        ann.type("d");

        reconnectUntil(
                editors,
                List.of(ann, bob),
                () -> ann.text().length() == 4 && bob.text().equals(ann.text()));

        assertEquals(ann.text(), stored(editors, name), name);
        ann.leave();
        bob.leave();
        Line.until(() -> editors.sessions(name) == 0);
    }

    @Test
    void revocationThatLacksHeap_closesTheSocket() {
        YEditors editors = start(YEditors.builder(process.spaces()));
        Page page = open(editors, "notes");

        lacking.set(2);
        editors.accessChanged("notes");

        Line.until(page, () -> page.closeCode == YSession.FAILED);
        assertEquals(0, editors.sessions("notes"));
    }

    @Test
    void firstContent_comesAfterALackOfThreads() {
        YEditors editors = start(YEditors.builder(process.spaces())
                .firstContent((name, draft) -> draft.text("notes").insert(0, "row")));
        AtomicInteger refusals = new AtomicInteger();
        Page page;
        try (var _ =
                ThreadStarts.refuse(name -> name.equals("crdt4j-editors-hooks") && refusals.incrementAndGet() > 0)) {
            page = new Page(editors, "notes", "token");
            Line.until(() -> refusals.get() > 1);
        }

        assertEquals("row", page.saved().text());
        assertEquals(Optional.empty(), editors.threadFailure());
    }

    @Test
    void errorOfAnotherKind_closesTheSocket_andIsReported_whileTheEditorsGoOn() {
        YEditors editors = start(YEditors.builder(process.spaces()).onStateless(message -> {
            throw new NoClassDefFoundError("Broken");
        }));
        Page page = open(editors, "notes");

        assertThrows(NoClassDefFoundError.class, () -> page.sendStateless("export"));

        assertEquals(YSession.FAILED, page.closeCode);
        page.connect(editors);
        page.type("still stored");
        page.saved();
        assertTrue(editors.threadFailure().orElseThrow().contains("NoClassDefFoundError: Broken"));
    }
}
