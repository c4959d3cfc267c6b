// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.wire.UpdateWriter;
import org.jspecify.annotations.Nullable;

/**
 * A Yjs document: named shared types that this program edits together with browsers and other programs. Peers that have exchanged their
 * updates have the same content, whatever was edited concurrently.
 *
 * <p>Updates have the format of Yjs 13: {@code Y.applyUpdate} accepts the result of {@link #encode}, and vice versa. Deleted content is
 * dropped as in Yjs, unless you call {@link #keepDeleted}.
 *
 * <p>A document does not contain the kinds of its shared types: the first call determines it, as in Yjs. Text is measured in UTF-16 units,
 * as in JavaScript.
 *
 * <p>Not thread-safe.
 *
 * <p>The blocks of the editor Lexical are texts with attributes, embedded in the text {@code root}. Read them with {@code runs()} of
 * that {@link YText}, and add one with {@code insertText}. Lexical puts a map before each run of characters, and that map has the
 * formatting of the run.
 *
 * <p>Yjs 14 has one kind of shared type, which Java gets as a {@link YXmlFragment} or {@link YXmlElement}. Call {@code asMap()},
 * {@code asText()} or {@code asArray()} to use it as one of these. In its indexes, each character counts as one child.
 *
 * <p>A nested document is read as a map with the key {@code guid}, written with {@code putDocument} or {@code insertDocument}, and
 * listed by {@code subdocuments()}. Its content is a document of its own, usually named by its GUID.
 */
public final class YDocument {

    /** The size limit in bytes for updates that wait for others, see {@link #isWaiting}. */
    public static final int MAX_WAITING_BYTES = 4 << 20;

    private static final int FIRST = 1;
    private static final int SECOND = 2;

    final Store store;
    private final Intake intake;
    private final StateWriter writer;
    private final List<Consumer<? super YChange>> listeners = new CopyOnWriteArrayList<>();
    private final Deque<YChange> reports = new ArrayDeque<>();
    private boolean isReporting;
    private boolean isTakingSeveral;
    private int depth;
    private boolean isOwned;
    private @Nullable History history;

    /* an upper bound; it is measured when it reaches the limit */
    private long waitingBytes;

    /** Creates an empty document with a random client ID. */
    public YDocument() {
        this(ClientNames.RANDOM);
    }

    /**
     * Creates an empty document with a given client ID, for tests. Two peers must never use the same ID: their documents would not
     * converge.
     *
     * @param client the ID, from 0 and below 2<sup>53</sup>; {@code doc.clientID} in Yjs
     */
    public YDocument(long client) {
        this(ClientNames.RANDOM);
        if (client < 0 || client >= 1L << 53) {
            throw new IllegalArgumentException("client " + client + " must be at least 0 and below 2^53");
        }
        store.writeAs(client);
    }

    YDocument(RandomGenerator random) {
        store = new Store(this, random);
        intake = new Intake(store);
        writer = new StateWriter(store, intake);
    }

    /**
     * Returns a text.
     *
     * @throws IllegalArgumentException if the name is used for another kind of shared type
     */
    public YText text(String name) {
        return (YText) root(name, Branch.TEXT);
    }

    /**
     * Returns an array.
     *
     * @throws IllegalArgumentException if the name is used for another kind of shared type
     */
    public YArray array(String name) {
        return (YArray) root(name, Branch.ARRAY);
    }

    /**
     * Returns a map.
     *
     * @throws IllegalArgumentException if the name is used for another kind of shared type
     */
    public YMap map(String name) {
        return (YMap) root(name, Branch.MAP);
    }

    /**
     * Returns a page as edited by ProseMirror, Tiptap and others: elements with attributes, which contain text.
     *
     * @throws IllegalArgumentException if the name is used for another kind of shared type
     */
    public YXmlFragment xml(String name) {
        return (YXmlFragment) root(name, Branch.FRAGMENT);
    }

    private YType root(String name, int kind) {
        Branch root = store.root(Objects.requireNonNull(name, "name"));
        if (root.kind == Branch.UNKNOWN) {
            root.kind = kind;
        } else if (root.kind != kind) {
            throw new IllegalArgumentException(
                    "'" + name + "' is a " + YType.of(root).kind() + " in this document");
        }
        return YType.of(root);
    }

    /** Returns the names of all shared types that were requested here, or written to at any peer. */
    public Set<String> names() {
        return Collections.unmodifiableSet(new TreeSet<>(store.shownRoots().keySet()));
    }

    /**
     * Returns the content of the document.
     *
     * @return the value of each shared type by name, see {@link YType#value}
     */
    public Map<String, Object> value() {
        Map<String, Object> value = new LinkedHashMap<>();
        store.shownRoots().forEach((name, root) -> value.put(name, Plain.of(root)));
        return Collections.unmodifiableMap(value);
    }

    /**
     * Returns the GUIDs of the documents within this one. Each is a document of its own, which peers synchronise separately.
     *
     * @return a sorted copy
     */
    public Set<String> subdocuments() {
        Set<String> guids = new TreeSet<>();
        for (ClientItems client : store.clients.values()) {
            for (int i = 0; i < client.size(); i++) {
                if (!client.get(i).deleted && client.get(i).content instanceof Item.Guest guest) {
                    guids.add(guest.guid());
                }
            }
        }
        return Collections.unmodifiableSet(guids);
    }

    /**
     * Keeps deleted content from now on, like {@code gc: false}, so that the snapshots of browsers can be opened. This is an edit: it is
     * stored with the document, holds at every Java peer that receives it, and cannot be taken back. A second call changes nothing.
     */
    public void keepDeleted() {
        if (!keepsDeleted()) {
            update(() -> {
                Editing mark = new Editing(store.root(Store.KEEPING));
                mark.set("", true);
                mark.remove("");
            });
        }
    }

    /** Returns whether {@link #keepDeleted} was called, here or at a peer. */
    public boolean keepsDeleted() {
        return store.isKeeping();
    }

    /**
     * Gives this document the content of another one, as one change. It touches only what differs, so concurrent edits merge with it.
     *
     * @param earlier usually an earlier version, such as one from {@link YSnapshots}; it is not changed
     * @throws LimitExceededException if its shared types have more than 500 levels; nothing has changed
     */
    public void restore(YDocument earlier) {
        Set<String> all = new TreeSet<>(names());
        all.addAll(earlier.names());
        update(() -> {
            Rewriting rewriting = Rewriting.toEarlier();
            Branch none = new Branch(earlier.store, Branch.UNKNOWN, null);
            for (String name : all) {
                Branch wanted = earlier.store.roots.getOrDefault(name, none);
                if (store.roots.containsKey(name) || !wanted.isEmpty()) {
                    rewriting.all(store.root(name), wanted);
                }
            }
        });
    }

    /**
     * Combines several edits into one change, so that peers receive one update. If the code throws an exception, nothing changes.
     *
     * @param edits edits shared types of this document
     */
    public void update(Runnable edits) {
        checkFree();
        if (depth == 0) {
            begin();
        }
        boolean isDone = false;
        depth++;
        try {
            edits.run();
            isDone = true;
        } finally {
            depth--;
            if (depth == 0 && !isDone) {
                rollBack();
            }
        }
        if (depth == 0) {
            commit();
        }
    }

    /* A document that belongs to a replica is changed only by its operations. */
    private void checkFree() {
        if (isOwned && depth == 0) {
            throw new IllegalStateException("this document belongs to a replica: edit it within update(...) of its"
                    + " ReplicatedYDocument, and do not keep references to it");
        }
    }

    /** Marks this document as belonging to a replica. */
    YDocument owned() {
        isOwned = true;
        return this;
    }

    /** Makes edits that can be rolled back until {@link #commit}; returns their update, null if nothing has changed. */
    byte @Nullable [] draft(Runnable edits) {
        begin();
        boolean isDone = false;
        depth++;
        try {
            edits.run();
            isDone = true;
        } finally {
            depth--;
            if (!isDone) {
                rollBack();
            }
        }
        if (store.transaction.isEmpty()) {
            rollBack();
            return null;
        }
        return writer.changes(FIRST);
    }

    private void begin() {
        store.transaction.isObserved = !listeners.isEmpty();
    }

    /** Rolls back everything since the last {@link #commit}. */
    void rollBack() {
        Rollback.of(store.transaction);
        store.transaction.end();
        if (history != null) {
            history.forget();
        }
    }

    /** Completes a change. */
    void commit() {
        Transaction transaction = store.transaction;
        if (transaction.isEmpty()) {
            rollBack();
            return;
        }
        transaction.unite();
        if (history != null && !transaction.isRemote) {
            history.record(transaction);
        }
        List<YTypeChange> types = transaction.isObserved ? Differences.of(store) : List.of();
        transaction.tidy();
        if (transaction.isObserved) {
            reports.add(new YChange(writer.changes(FIRST), !transaction.isRemote, types, transaction.clocks()));
        }
        if (transaction.isRemote) {
            store.leaveIfForged();
        }
        transaction.end();
        report();
    }

    /* A listener may edit the document; all listeners receive that change after this one. */
    private void report() {
        if (isReporting) {
            return;
        }
        isReporting = true;
        try {
            while (!reports.isEmpty()) {
                YChange change = reports.remove();
                listeners.forEach(listener -> listener.accept(change));
            }
        } finally {
            isReporting = false;
        }
    }

    /**
     * Starts to record local edits for undo. Each {@link #update} is one step, and each edit outside of one.
     *
     * @param steps the greatest number of steps; their deleted content stays in memory
     */
    public void rememberEdits(int steps) {
        if (steps < 1) {
            throw new IllegalArgumentException("steps must be positive: " + steps);
        }
        history = new History(store, steps);
    }

    void forgetEdits() {
        history = null;
    }

    boolean isRemembering() {
        return history != null;
    }

    /**
     * Undoes the last local step that is not undone yet. Edits that others have made since are kept.
     *
     * @return whether there was a step to undo
     * @throws IllegalStateException without {@link #rememberEdits}
     */
    public boolean undo() {
        return reverse(History::undo);
    }

    /**
     * Repeats the step that was undone last. Impossible after a new edit.
     *
     * @return whether there was a step to redo
     * @throws IllegalStateException without {@link #rememberEdits}
     */
    public boolean redo() {
        return reverse(History::redo);
    }

    private boolean reverse(Predicate<History> step) {
        History remembered = history;
        if (remembered == null) {
            throw new IllegalStateException("call rememberEdits before the edits");
        }
        boolean[] isDone = {false};
        update(() -> isDone[0] = step.test(remembered));
        return isDone[0];
    }

    /**
     * Applies an update of a peer: the result of {@code Y.encodeStateAsUpdate}, or the data of the event {@code update}. The same updates
     * lead to the same document, in any order and however often each is applied.
     *
     * @throws org.crdt4j.error.CorruptDataException if it is invalid; nothing has changed
     * @throws LimitExceededException if it depends on missing updates, and {@link #MAX_WAITING_BYTES} already wait; nothing has changed
     */
    public void apply(byte[] update) {
        apply(update, FIRST);
    }

    /** Applies an update in version 2 of the format, {@code Y.encodeStateAsUpdateV2}. See {@link #apply}. */
    public void applyV2(byte[] update) {
        apply(update, SECOND);
    }

    private void apply(byte[] update, int version) {
        if (depth > 0) {
            throw new IllegalStateException(
                    "an update of a peer cannot be applied within update(...), which may be rolled back");
        }
        checkFree();
        take(check(update, version), update.length);
    }

    /** Decodes an update of a peer; throws an exception if it cannot be applied. */
    UpdateContent check(byte[] update, int version) {
        UpdateContent content = ContentReader.read(store, update, version, true);
        checkWaiting(content, update.length);
        return content;
    }

    /** Decodes an update that was accepted elsewhere, and must therefore be accepted here. */
    UpdateContent read(byte[] update, int version) {
        return ContentReader.read(store, update, version, false);
    }

    private void checkWaiting(UpdateContent content, int bytes) {
        if (waitingBytes + bytes > MAX_WAITING_BYTES && !intake.isComplete(content)) {
            waitingBytes = intake.isWaiting() ? writer.waitingBytes() : 0;
            if (waitingBytes + bytes > MAX_WAITING_BYTES) {
                throw new LimitExceededException("an update that depends on others, which are not here, while "
                        + waitingBytes + " bytes wait already: at most " + MAX_WAITING_BYTES
                        + "; send a whole state");
            }
        }
    }

    /** Applies a decoded update; the document must not have changed since it was decoded. */
    void take(UpdateContent content, int bytes) {
        begin();
        boolean isComplete = intake.take(content);
        if (!isComplete) {
            waitingBytes += bytes;
        }
        if (!isTakingSeveral) {
            commit();
        }
    }

    /** Runs code that {@linkplain #take takes} several updates, in one transaction. */
    void takeSeveral(Runnable updates) {
        isTakingSeveral = true;
        try {
            updates.run();
        } finally {
            isTakingSeveral = false;
            commit();
        }
    }

    /**
     * Returns whether an update contains anything new. The answer of a connecting browser repeats all deletes, and is rarely new.
     *
     * @param update an update in version 1 of the format
     * @return whether {@link #apply} would change anything
     * @throws org.crdt4j.error.CorruptDataException if it is invalid
     */
    public boolean isNews(byte[] update) {
        return isNews(ContentReader.read(store, update, FIRST, true));
    }

    /**
     * Returns the encoded size of the items of an update that this document lacks.
     *
     * @param update an update in version 1 of the format
     */
    @InternalApi
    public int unknownBytes(byte[] update) {
        UpdateWriter out = UpdateWriter.of(FIRST);
        ContentReader.read(store, update, FIRST, true).items().forEach((client, items) -> {
            out.client(client.id);
            items.stream()
                    .filter(item -> item.end() > client.end())
                    .forEach(item -> ContentWriter.write(item, Math.max(0, client.end() - item.clock), out));
        });
        return out.rest.size();
    }

    Map<ClientItems, Ranges> waitingDeletes() {
        return intake.waitingDeletes;
    }

    boolean isNews(UpdateContent content) {
        return content.isNews(intake.waitingDeletes);
    }

    /**
     * Returns whether received updates depend on missing ones. {@link #encode} and {@link #updateSince} include them.
     */
    public boolean isWaiting() {
        return intake.isWaiting();
    }

    /**
     * Encodes the whole document as an update.
     *
     * @return the same as {@code Y.encodeStateAsUpdate}
     */
    public byte[] encode() {
        return writer.since(null, FIRST);
    }

    /**
     * Encodes the whole document in version 2 of the format, which is shorter for long texts.
     *
     * @return the same as {@code Y.encodeStateAsUpdateV2}
     */
    public byte[] encodeV2() {
        return writer.since(null, SECOND);
    }

    /**
     * Returns the state vector, with which a peer can determine the missing updates.
     *
     * @return the same as {@code Y.encodeStateVector}
     */
    public byte[] stateVector() {
        return writer.stateVector();
    }

    /** {@return bytes that are equal for documents in which the same edits have taken effect} Updates that wait do not count. */
    @InternalApi
    public byte[] appliedEdits() {
        return writer.snapshot();
    }

    /**
     * Returns everything that a peer lacks.
     *
     * @return the same as {@code Y.encodeStateAsUpdate} with a state vector
     * @throws org.crdt4j.error.CorruptDataException if it is invalid
     */
    public byte[] updateSince(byte[] stateVector) {
        return writer.since(stateVector, FIRST);
    }

    /**
     * Registers a listener for completed changes, local or from a peer.
     *
     * @param listener receives the changes; it may edit the document, which is a separate change
     * @return the subscription; close it to remove the listener
     */
    public Subscription onChange(Consumer<? super YChange> listener) {
        Consumer<YChange> own = Objects.requireNonNull(listener, "listener")::accept;
        listeners.add(own);
        return () -> listeners.remove(own);
    }
}
