// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.spaces.sync.Access;

/** What the users did and were promised, in plain collections. It knows nothing of versions, identities or frames. */
final class Model {

    static final long NEVER = Long.MAX_VALUE;

    /** What a replica shows of a space. {@code done} has the words of all edits that it has. */
    record View(
            Set<String> done,
            Set<String> items,
            Set<String> keys,
            Set<String> notes,
            String text,
            long count,
            int pictures) {}

    /** One change of a user, which has a word of its own. */
    static final class Edit {
        final String author;
        final String space;
        final String word;
        /** Whether it adds its word to the items, the map, the text and the notes. */
        boolean adds;

        long amount;
        int pictures;
        /** What it removes from the items, the map and the text, and the notes that it saw when it deleted these and the map. */
        Set<String> removed = Set.of();

        Set<String> removedNotes = Set.of();
        /** Whether the device has promised to keep it, and when a server did. */
        boolean isOnDevice;

        long storedAt = NEVER;
        /** Whether these promises have ended or no longer count. */
        boolean deviceIsExcused;

        boolean serverIsExcused;
        /** Whether its user has had no write access since it was made. */
        boolean isUnauthorized;

        /** When it was deleted with its space. */
        long deletedAt = NEVER;

        Edit(String author, String space, String word) {
            this.author = author;
            this.space = space;
            this.word = word;
        }
    }

    private final List<Edit> edits = new ArrayList<>();
    private final Map<String, Access> rights = new HashMap<>();
    private final Set<String> everReadable = new HashSet<>();
    private final Set<String> mayDrop = new HashSet<>();
    private long moment;

    /** Returns a number that is greater than all before. */
    long moment() {
        return ++moment;
    }

    /** Returns what all words of a space begin with. */
    static String stamp(String space) {
        return "<" + space + "#";
    }

    Edit edit(String author, String space) {
        Edit edit = new Edit(author, space, stamp(space) + edits.size() + ">");
        edits.add(edit);
        return edit;
    }

    private Stream<Edit> of(String space) {
        return edits.stream().filter(edit -> edit.space.equals(space));
    }

    Access access(String user, String space) {
        return rights.getOrDefault(user + " " + space, Access.NONE);
    }

    boolean couldEverRead(String user, String space) {
        return everReadable.contains(user + " " + space);
    }

    void grant(String user, String space, Access access) {
        rights.put(user + " " + space, access);
        if (access == Access.WRITE) {
            of(space).filter(edit -> edit.author.equals(user)).forEach(edit -> edit.isUnauthorized = false);
        }
        (access == Access.NONE ? mayDrop : everReadable).add(user + " " + space);
    }

    void allowDrop(String user, String space) {
        mayDrop.add(user + " " + space);
    }

    /** A device has taken a space from its file. Returns whether it ever had a reason. */
    boolean dropped(String user, String space) {
        of(space).filter(edit -> edit.author.equals(user)).forEach(edit -> edit.deviceIsExcused = true);
        return mayDrop.contains(user + " " + space);
    }

    /** A server has told a device to delete a space. It thereby promises again what it has confirmed to that device. */
    void denied(String user, String space) {
        long now = moment();
        of(space)
                .filter(edit -> edit.author.equals(user) && edit.storedAt != NEVER && !edit.deviceIsExcused)
                .forEach(edit -> {
                    edit.storedAt = now;
                    edit.serverIsExcused = false;
                });
    }

    void deleted(String space, Set<String> stored) {
        long now = moment();
        of(space).forEach(edit -> {
            edit.serverIsExcused = true;
            edit.deviceIsExcused = true;
            edit.deletedAt = stored.contains(edit.word) ? now : edit.deletedAt;
        });
    }

    /* The promise of a device stays: it has to bring back what it has. */
    void databaseRestored(long backup) {
        for (Edit edit : edits) {
            edit.serverIsExcused |= edit.storedAt > backup;
            edit.deletedAt = edit.deletedAt > backup ? NEVER : edit.deletedAt;
        }
    }

    /* A file from before the first contact with a server cannot know that its edits were sent and deleted. */
    void fileRestored(String user) {
        edits.stream().filter(edit -> edit.author.equals(user)).forEach(edit -> {
            edit.deviceIsExcused = true;
            edit.deletedAt = NEVER;
        });
    }

    boolean isExact(String space, View view) {
        try {
            checkExact(space, view, space);
            return true;
        } catch (AssertionError torn) {
            return false;
        }
    }

    /** Checks that all objects are exactly what the edits in a view make. */
    void checkExact(String space, View view, String where) {
        List<Edit> present =
                of(space).filter(edit -> view.done.contains(edit.word)).toList();
        assertEquals(view.done.size(), present.size(), where + " has words that nobody wrote there");
        Set<String> items = new TreeSet<>();
        present.stream().filter(edit -> edit.adds).forEach(edit -> items.add(edit.word));
        Set<String> notes = new TreeSet<>(items);
        present.forEach(edit -> items.removeAll(edit.removed));
        present.forEach(edit -> notes.removeAll(edit.removedNotes));
        Set<String> keys = new TreeSet<>(items);
        keys.retainAll(notes);
        assertEquals(items, view.items, where + ": the set");
        assertEquals(keys, view.keys, where + ": the map, whose writes have times");
        assertEquals(notes, view.notes, where + ": the set that is deleted now and then");
        assertEquals(present.stream().mapToLong(edit -> edit.amount).sum(), view.count, where + ": the counter");
        assertEquals(present.stream().mapToInt(edit -> edit.pictures).sum(), view.pictures, where + ": the large set");
        List<String> words = Stream.of(view.text.split("(?<=>)"))
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
        assertEquals(List.copyOf(items), words, where + ": the text");
    }

    /** Checks the state in which all have ended, and returns the number of promises that it keeps. */
    int checkPromises(String space, View view) {
        int kept = 0;
        for (Edit edit : of(space).toList()) {
            boolean byServer = edit.storedAt != NEVER && !edit.serverIsExcused;
            if (byServer || (edit.isOnDevice && !edit.deviceIsExcused)) {
                String by = byServer ? "a server" : "its device";
                assertTrue(view.done.contains(edit.word), edit.word + " is lost, though " + by + " confirmed it");
                kept++;
            } else if (edit.deletedAt != NEVER) {
                assertFalse(view.done.contains(edit.word), edit.word + " is back, though its space was deleted");
            }
        }
        return kept;
    }

    /** Checks that a process has no edit that another user has made without write access. */
    void checkAuthorized(String process, String space, View view) {
        of(space)
                .filter(edit -> edit.isUnauthorized && !edit.author.equals(process))
                .forEach(edit -> assertFalse(
                        view.done.contains(edit.word),
                        process + " has " + edit.word + ", which was made without access"));
    }

    void checkOnlyOwn(String user, String space, View view) {
        of(space)
                .filter(edit -> !edit.author.equals(user))
                .forEach(edit -> assertFalse(view.done.contains(edit.word), user + " still has " + edit.word));
    }
}
