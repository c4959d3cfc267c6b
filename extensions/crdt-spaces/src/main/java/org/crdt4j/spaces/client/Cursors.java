// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.store.Store;

/**
 * Stores the cursors that have moved, those of many spaces in one commit. Thread-safe.
 *
 * <p>No cursor moves during that commit. Otherwise it might overwrite a later cursor, which was stored with the changes of an answer.
 */
final class Cursors {

    private static final int PAGE = 500;
    private static final Duration SAVE_DELAY = Duration.ofSeconds(1);

    private final Client client;

    @GuardedBy("this")
    private final Set<Track> unsaved = new LinkedHashSet<>();

    @GuardedBy("this")
    private boolean isSaveDue;

    Cursors(Client client) {
        this.client = client;
    }

    /** Sets a cursor, in the queue of its track. It is stored with the next change of its space, or else a moment later. */
    void move(Track track, Cursor cursor) {
        if (!cursor.equals(track.cursor) && set(track, cursor)) {
            client.after(SAVE_DELAY, this::saveAsPlanned);
        }
    }

    /** Lets the next move plan a commit, since the one that was planned may have been lost. */
    synchronized void startOver() {
        isSaveDue = false;
    }

    /* Returns whether a commit has to be planned. */
    private synchronized boolean set(Track track, Cursor cursor) {
        track.cursor = cursor;
        unsaved.add(track);
        boolean wasDue = isSaveDue;
        isSaveDue = true;
        return !wasDue;
    }

    private synchronized void saveAsPlanned() {
        isSaveDue = false;
        save();
    }

    /** Stores the cursors of all spaces now. */
    synchronized void save() {
        List<Store.Append> marks = new ArrayList<>();
        for (Track track : unsaved) {
            Cursor cursor = track.cursor;
            if (cursor.generation() != Cursor.ANY) {
                marks.add(new Store.Append(track.space, cursor.generation(), List.of(), cursor.toMarks()));
            }
        }
        Frames.groups(marks, PAGE).forEach(client.spaces::save);
        unsaved.clear();
    }

    /** Stores the cursors of all spaces now, unless the store has that of one space already. */
    synchronized void save(Track track) {
        if (unsaved.contains(track)) {
            save();
        }
    }
}
