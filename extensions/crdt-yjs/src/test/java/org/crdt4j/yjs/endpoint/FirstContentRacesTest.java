// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deletions that overlap with first content, each in one fixed order. The nth call of the hook writes "Row n". */
@Timeout(600)
final class FirstContentRacesTest {

    private static final String SPACE = "doc/notes";
    private static final String CLAIM = "first-content/claim/1";

    /** The two kinds of callers that wait for first content. Each appends an exclamation mark. */
    enum Author {
        EDITOR {
            @Override
            void append(YEditors editors) {
                Page page = new Page(editors, "notes", "ann").saved();
                page.type("!");
                page.saved().leave();
            }
        },
        JAVA {
            @Override
            void append(YEditors editors) {
                editors.document("notes")
                        .update(document -> document.text("notes")
                                .insert(document.text("notes").length(), "!"));
            }
        };

        abstract void append(YEditors editors);
    }

    private final Processes processes = new Processes(new MemoryStore());
    private final List<YEditors> started = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();

    /* a process without the hook */
    private final Running other = processes.start();
    private final ReplicatedYDocument atOther = start(builderAt(other)).document("notes");

    @AfterEach
    void close() {
        processes.started().forEach(process -> process.line().mend());
        started.forEach(YEditors::close);
        processes.close();
    }

    /** Starts editors whose hook first asks a function, with the number of the call, whether there is a row. */
    private YEditors start(Running process, IntPredicate hasRow) {
        return start(builderAt(process).firstContent((name, draft) -> {
            int call = calls.incrementAndGet();
            if (hasRow.test(call)) {
                draft.text("notes").insert(0, "Row " + call);
            }
        }));
    }

    private static YEditors.Builder builderAt(Running process) {
        return YEditors.builder(process.spaces()).access(request -> YGrant.write(request.token()));
    }

    private YEditors start(YEditors.Builder builder) {
        YEditors editors = builder.build();
        started.add(editors);
        return editors;
    }

    /* Such a process learns of the changes of others only when it reads the store. */
    private Running startDeaf() {
        return processes.start(new Line(processes.store).deaf(), builder -> builder);
    }

    private void writeAtOther() {
        other.space(SPACE).refresh();
        Processes.stored(
                other.space(SPACE),
                () -> atOther.update(document -> document.text("notes").insert(0, "Old")));
    }

    private void writeAndDeleteAtOther() {
        writeAtOther();
        Processes.stored(other.space(SPACE), atOther::delete);
    }

    private static String textAt(YEditors editors) {
        return editors.document("notes").read(document -> document.text("notes").value());
    }

    @ParameterizedTest
    @EnumSource
    void claim_isMadeAlthoughTheDraftOfTheLastDocumentLeavesTheMarkMeanwhile(Author author) {
        writeAndDeleteAtOther();
        Running process = processes.start(new Line(clearingJustBeforeTheNextClaim()), builder -> builder);
        YEditors editors = start(process, _ -> true);
        author.append(editors);
        editors.document("notes").delete();

        author.append(editors);

        assertEquals("Row 2!", textAt(editors));
    }

    /* The draft of generation 1 leaves the mark after generation 2 has read that mark, and before it writes its claim. */
    private Store clearingJustBeforeTheNextClaim() {
        CompletableFuture<Void> nextHasRead = new CompletableFuture<>();
        CompletableFuture<Void> cleared = new CompletableFuture<>();
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, arguments) -> {
                    byte[] claim = method.getName().equals("mark")
                                    && arguments[arguments.length - 1] instanceof Map<?, ?> writes
                            ? (byte[]) writes.get(CLAIM)
                            : null;
                    boolean clears = claim != null && claim.length == Long.BYTES;
                    if (clears) {
                        Processes.done(nextHasRead);
                    } else if (claim != null && ByteBuffer.wrap(claim).getLong() == 2) {
                        nextHasRead.complete(null);
                        Processes.done(cleared);
                    }
                    try {
                        return method.invoke(processes.store, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    } finally {
                        if (clears) {
                            cleared.complete(null);
                        }
                    }
                });
    }

    @Test
    void deletionThatIsNeverStored_leavesNoDraftForTheNextOne() {
        writeAtOther();
        Running failing = startDeaf();
        CompletableFuture<Thread> asking = new CompletableFuture<>();
        YEditors editors = start(failing, _ -> asking.complete(Thread.currentThread()));
        Line.Held commit = failing.line().holdCommitOfChanges();
        editors.document("notes").delete();
        commit.awaitArrival();
        Page waiting = new Page(editors, "notes", "bob");
        Thread thread = Processes.done(asking);
        Line.until(() -> thread.getState() == Thread.State.TIMED_WAITING || !thread.isAlive());
        assertFalse(waiting.read().isSynced);

        Processes.stored(other.space(SPACE), atOther::delete);
        YEditors next = start(processes.start(), _ -> true);
        Author.EDITOR.append(next);

        assertEquals("Row 2!", textAt(next));
    }

    /* Release 3.0.0 claims before its deletions are stored, and may be killed then. */
    @ParameterizedTest
    @EnumSource
    void claimOfAGenerationThatTheLogLacks_isReplaced(Author author) {
        writeAndDeleteAtOther();
        byte[] claim = ByteBuffer.allocate(Long.BYTES + 2).putLong(2).array();
        assertTrue(processes.store.mark(SPACE, 0, CLAIM, null, Map.of(CLAIM, claim)));
        YEditors editors = start(processes.start(), _ -> true);

        author.append(editors);

        assertEquals("Row 1!", textAt(editors));
    }

    @Test
    void answerForAnEditor_doesNotBringBackASpaceThatWasDeletedElsewhere() {
        YEditors editors = start(startDeaf(), this::deletesTheSpaceInFirstCall);

        Page early = new Page(editors, "notes", "bob");
        early.until(() -> early.isSynced || early.closeCode != 0);

        assertFalse(early.isSynced);
        assertEquals("", textAt(editors));
        early.connect(editors);
        assertEquals("Row 2", early.saved().text());
    }

    @Test
    void editFromJava_asksAgainIfTheSpaceWasDeletedDuringTheCall() {
        YEditors editors = start(startDeaf(), this::deletesTheSpaceInFirstCall);

        Author.JAVA.append(editors);

        assertEquals("Row 2!", textAt(editors));
    }

    private boolean deletesTheSpaceInFirstCall(int call) {
        if (call == 1) {
            writeAtOther();
            other.space(SPACE).delete();
        }
        return true;
    }

    @Test
    void editFromJava_getsFirstContent_howeverOftenTheDocumentIsDeletedMeanwhile() {
        YEditors editors = start(startDeaf(), call -> {
            if (call <= 5) {
                writeAndDeleteAtOther();
            }
            return true;
        });

        Author.JAVA.append(editors);

        assertEquals("Row 6!", textAt(editors));
    }

    @Test
    void emptyAnswer_doesNotCountForTheDocumentAfterADeletion() {
        YEditors editors = start(other, call -> {
            if (call == 1) {
                writeAndDeleteAtOther();
            }
            return call > 1;
        });

        Author.JAVA.append(editors);

        assertEquals("Row 2!", textAt(editors));
    }
}
