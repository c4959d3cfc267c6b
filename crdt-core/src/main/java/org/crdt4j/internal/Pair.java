// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects a twin, which it refers to weakly, with its original and with the contents that were stored for it later. Thread-safe.
 *
 * <p>A twin keeps its original for life. Once it is found to be changed, it is retired, and readers of the original get a new twin.
 */
@SuppressWarnings("ReferenceEquality") // documents and values are told apart by identity
final class Pair extends WeakReference<Object> {

    /**
     * What has happened to a twin since it was paired.
     *
     * @param noEdit a content that differs from the stored one, although the holders of the twin have not edited it. It is in the
     *     form of {@link KeptValue#of}, like the other contents
     * @param saves the contents that writes have stored, the latest one first
     */
    record History(@Nullable Object noEdit, List<Save> saves) {
        static final History NONE = new History(null, List.of());
    }

    /** A content in the form of {@link KeptValue#of}. It was stored in one document, or counts for all if none is given. */
    record Save(@Nullable Twins document, Object content) {}

    final int hashOfTwin;

    /* the chains of the PairTable */
    volatile @Nullable Pair nextByTwin;
    volatile @Nullable Pair nextByOriginal;

    private volatile Object original;
    private volatile History history = History.NONE;

    /* the document that has used the twin last; null after a release */
    private volatile @Nullable Twins document;

    private volatile boolean isShared;
    private volatile boolean isRetired;
    private volatile boolean isAnnounced;

    Pair(Object twin, Object keptOriginal, Twins document, ReferenceQueue<Object> unused) {
        super(twin, unused);
        this.hashOfTwin = System.identityHashCode(twin);
        this.original = keptOriginal;
        this.document = document;
    }

    /** Returns the original, in the form of {@link KeptValue#of}. */
    Object original() {
        return original;
    }

    /** Returns what was last stored for the twin in a document, in the form of {@link KeptValue#of}. */
    Object lastStoredIn(@Nullable Twins target) {
        List<Save> saves = history.saves;
        for (int index = 0; index < saves.size(); index++) {
            Save save = saves.get(index);
            if (save.document == null || save.document == target) {
                return save.content;
            }
        }
        return original;
    }

    History history() {
        return history;
    }

    void setHistory(History earlier) {
        history = earlier;
    }

    /** Notes a content of the twin that is no edit, as {@link ValueCopier#contentOf} has copied it. */
    synchronized void noteNoEdit(Object content) {
        history = new History(content, history.saves);
    }

    /**
     * Notes a content that a document has stored for the twin.
     *
     * @param isOfForm whether the twin was edited in a form, so that another document which shares it still has to store that edit
     */
    synchronized void noteSaved(Object content, Twins target, boolean isOfForm) {
        List<Save> saves = new ArrayList<>(1);
        saves.add(new Save(isOfForm && isShared ? target : null, content));
        if (isOfForm && isShared) {
            history.saves.stream().filter(save -> save.document != target).forEach(saves::add);
        }
        history = new History(null, saves);
        document = document == null ? target : document;
    }

    /** Takes a value of a document in the place of the released content that was last stored, which it equals. */
    synchronized void noteRecovered(Object content, Twins target) {
        history = new History(history.noEdit, List.of(new Save(null, content)));
        isRetired = true;
        document = document == null ? target : document;
    }

    boolean isUsedBy(Twins user) {
        return document == user;
    }

    /** Notes that the reads of a document can contain the twin. After a release, the original is kept alive again. */
    synchronized void useIn(Twins user, Registrations classes) {
        Twins earlier = document;
        if (earlier == null) {
            Object value = KeptValue.valueOf(original);
            original = value == null ? original : KeptValue.of(value, classes);
        } else if (earlier != user) {
            isShared = true;
            earlier.noteSharing();
        }
        if (isShared) {
            user.noteSharing();
        }
        document = user;
    }

    boolean isRetired() {
        return isRetired;
    }

    /** Ends the use of the twin by further reads. */
    void retire() {
        isRetired = true;
    }

    /** Returns whether a write has found the twin changed. */
    boolean isAnnounced() {
        return isAnnounced;
    }

    /** Retires the twin, and tells the documents whose kept reads may contain it. */
    synchronized void announceChange() {
        isRetired = true;
        if (!isAnnounced) {
            isAnnounced = true;
            outdateReads();
        }
    }

    private void outdateReads() {
        Twins user = document;
        if (isShared) {
            Twins.outdateSharedReads();
        } else if (user != null) {
            user.outdateReads();
        }
    }

    /** Stops keeping values alive, if the last user belongs to an owner. A document that is still open then reads them again. */
    synchronized void releaseFrom(TwinOwner owner) {
        Twins user = document;
        if (user != null && user.belongsTo(owner)) {
            outdateReads();
            document = null;
            original = KeptValue.released(original);
            Object noEdit = history.noEdit;
            List<Save> last = history.saves.isEmpty()
                    ? List.of()
                    : List.of(new Save(null, KeptValue.released(history.saves.get(0).content)));
            history = noEdit == null && last.isEmpty()
                    ? History.NONE
                    : new History(noEdit == null ? null : KeptValue.released(noEdit), last);
        }
    }
}
