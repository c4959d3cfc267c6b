// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A server for editors ends in order while its store has a fault. The seed chooses the edits, the fault and the moments of the fault and of
 * the shutdown. The threads are real, so the checks hold for any schedule.
 */
@Tag("slow")
final class ShutdownDuringFaultsTest {

    private enum Fault {
        NONE,
        SHORT_OUTAGE,
        LONG_OUTAGE,
        SLOW_COMMIT,
        LOST_ANSWER,
        LOST_LEASE,
        FAILOVER
    }

    @Test
    void everyEdit_isStoredOrReportedAsLost_andPagesSendTheirsToTheNextServer() {
        for (long seed : Scale.seeds(47)) {
            Fault fault = Fault.values()[Math.floorMod(seed, Fault.values().length)];
            try (Processes processes = new Processes(new MemoryStore())) {
                new Run(processes, fault, new SplittableRandom(seed)).check();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + " with " + fault, failure);
            }
        }
    }

    @Test
    void listenerThatMakesTheFirstEditOfADocumentDuringClose_storesItWithTheFirstContent() {
        try (Processes processes = new Processes(new MemoryStore())) {
            Running process = processes.start();
            CompletableFuture<Void> called = new CompletableFuture<>();
            CompletableFuture<Void> edit = new CompletableFuture<>();
            try (YEditors editors = builder(process)
                    .firstContent((name, draft) -> draft.text("notes").insert(0, "heading"))
                    .build()) {
                process.space("job").onChange("orders", change -> {
                    called.complete(null);
                    Line.until(() -> isClosing(process));
                    try {
                        editors.document("invoice")
                                .update(page -> page.text("notes").insert(0, "order"));
                        edit.complete(null);
                    } catch (RuntimeException refusal) {
                        edit.completeExceptionally(refusal);
                    }
                });
                Processes.stored(processes.start().space("job"), () -> {});
                processes.started().get(1).space("job").counter("orders").increment();
                Processes.done(called);
            }
            process.spaces().close();

            Processes.done(edit);
            try (YEditors later = builder(processes.start()).build()) {
                assertEquals(
                        "orderheading",
                        later.document("invoice")
                                .read(page -> page.text("notes").value()));
            }
        }
    }

    /* Another thread asks, since a listener gets the store during the closing too. */
    private static boolean isClosing(Running process) {
        return CompletableFuture.runAsync(() -> process.spaces().store(), Thread::startVirtualThread)
                .handle((_, failure) -> failure != null && failure.getCause() instanceof IllegalStateException)
                .join();
    }

    private static YEditors.Builder builder(Running process) {
        return YEditors.builder(process.spaces()).access(request -> YGrant.write(request.token()));
    }

    /* Each edit appends one character that no other edit has. */
    private static final class Run {
        private final Processes processes;
        private final Fault fault;
        private final SplittableRandom random;
        private final Running process;
        private final YEditors editors;
        private final List<Page> pages = new ArrayList<>();
        private final List<Set<Character>> typed = List.of(new TreeSet<>(), new TreeSet<>());
        private final Set<Character> accepted = new TreeSet<>();
        private final Set<Character> promised = new TreeSet<>();
        private char next = 'A';

        Run(Processes processes, Fault fault, SplittableRandom random) {
            this.processes = processes;
            this.fault = fault;
            this.random = random;
            Duration patience = fault == Fault.LONG_OUTAGE ? Duration.ofMillis(300) : Processes.LONG;
            this.process = processes.start(builder -> builder.patience(patience));
            this.editors = builder(process).build();
        }

        void check() {
            typed.forEach(_ -> pages.add(openPage()));
            edit(random.nextInt(6));
            beginFault();
            edit(1 + random.nextInt(6));
            boolean hasThrown = shutDown();

            try (YEditors successor = builder(processes.start()).build()) {
                Set<Character> stored = lettersOf(successor.document("notes").read(Run::text));
                assertTrue(stored.containsAll(promised), "pages were told of " + promised + ", stored " + stored);
                boolean isReported = !process.losses().isEmpty();
                assertTrue(isReported || stored.containsAll(accepted), accepted + " were accepted, stored " + stored);
                assertTrue(isReported || !hasThrown, "close() has thrown, but onLost was not called");
                if (!Set.of(Fault.LONG_OUTAGE, Fault.LOST_LEASE, Fault.FAILOVER).contains(fault)) {
                    assertFalse(isReported, process.losses().toString());
                }
                pages.forEach(page -> page.connect(successor));
                pages.forEach(Page::saved);
                typed.forEach(stored::addAll);
                String text = successor.document("notes").read(Run::text);
                assertEquals(stored, lettersOf(text));
                assertEquals(stored.size(), text.length(), text);
            }
        }

        /* With a short patience on a busy machine, a load may fail. The provider then connects again. */
        private Page openPage() {
            Page page = new Page(editors, "notes", "user");
            while (!page.until(() -> page.isSynced || page.closeCode != 0).isSynced) {
                page.connect(editors);
            }
            return page.saved();
        }

        private void edit(int count) {
            for (int left = count; left > 0; left--) {
                char letter = next++;
                int author = random.nextInt(pages.size() + 1);
                if (author == pages.size()) {
                    editFromJava(letter);
                } else {
                    pages.get(author).type(String.valueOf(letter));
                    typed.get(author).add(letter);
                    noteWhatTheRoomHas();
                }
                if (random.nextBoolean()) {
                    noteWhatPagesWereTold();
                }
            }
        }

        private void editFromJava(char letter) {
            try {
                editors.document("notes").update(page -> page.text("notes").insert(0, String.valueOf(letter)));
                accepted.add(letter);
            } catch (StoreException | LostChangesException refusal) {
                assertTrue(fault != Fault.NONE, refusal.toString());
            }
        }

        private void noteWhatTheRoomHas() {
            Room room = editors.rooms.find("notes");
            if (room != null && room.isCurrent()) {
                accepted.addAll(lettersOf(room.document.read(Run::text)));
            }
        }

        private void noteWhatPagesWereTold() {
            for (int index = 0; index < pages.size(); index++) {
                Page page = pages.get(index).read();
                Set<Character> letters = lettersOf(page.text());
                if (page.unsynced > 0) {
                    letters.removeAll(typed.get(index));
                }
                promised.addAll(letters);
            }
        }

        private void beginFault() {
            Line line = process.line();
            switch (fault) {
                case NONE -> {}
                case SHORT_OUTAGE, LONG_OUTAGE, FAILOVER -> line.cut();
                case SLOW_COMMIT -> line.holdCommitOfChanges();
                case LOST_ANSWER -> line.holdAfter("append").fail();
                case LOST_LEASE -> line.loseLease();
            }
        }

        /* The fault ends before the shutdown, between its two calls, or while the second one waits. */
        private boolean shutDown() {
            int end = random.nextInt(3);
            endFaultIf(end == 0);
            editors.close();
            noteWhatPagesWereTold();
            pages.forEach(page -> page.until(() -> page.closeCode == YSession.RECONNECT));
            endFaultIf(end == 1);
            CompletableFuture<Void> closed =
                    CompletableFuture.runAsync(process.spaces()::close, task -> new Thread(task).start());
            Line.until(() -> isClosing(process));
            endFaultIf(end == 2);
            Throwable failure =
                    Processes.done(closed.handle((none, thrown) -> thrown == null ? null : thrown.getCause()));
            assertTrue(
                    failure == null || failure instanceof StoreException || failure instanceof LostChangesException,
                    String.valueOf(failure));
            return failure != null;
        }

        private void endFaultIf(boolean isDue) {
            if (isDue && fault == Fault.FAILOVER) {
                process.line().failOverTo(new Line(processes.store).store());
            }
            if (isDue && fault != Fault.LONG_OUTAGE) {
                process.line().mend();
            }
        }

        private static String text(YDocument document) {
            return document.text("notes").value();
        }

        private static Set<Character> lettersOf(String text) {
            Set<Character> letters = new TreeSet<>();
            text.chars().forEach(letter -> letters.add((char) letter));
            return letters;
        }
    }
}
