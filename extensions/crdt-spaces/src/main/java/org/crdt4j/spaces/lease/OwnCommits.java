// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Head;
import org.jspecify.annotations.Nullable;

/**
 * The last commit of a lease in each of the spaces that it has written last. They show what a restored store has lost, also in spaces that
 * have been unloaded. Thread-safe.
 */
public final class OwnCommits {

    static final int REMEMBERED_SPACES = 4_096;
    private static final int NAMES_OF_A_QUERY = 1_000;

    /**
     * What a restored store has of these commits.
     *
     * @param lost the spaces whose last commit it lacks
     * @param unknown the spaces in which a snapshot hides whether it has that commit
     * @param hasEarlier whether it is known to have all commits of the replica ID that are older than the remembered ones
     */
    public record Comparison(Set<String> lost, Set<String> unknown, boolean hasEarlier) {

        static final Comparison NONE = new Comparison(Set.of(), Set.of(), false);

        /** Whether the store has all that the replica ID has committed in a space. */
        public boolean hasAllOf(String space) {
            return hasEarlier && !lost.contains(space) && !unknown.contains(space);
        }
    }

    /* The checksum is that of the last entry. The second head is that after the last events of this lease. */
    private record Commit(
            String space, Head head, int checksum, @Nullable Head withEvents) {}

    /* the oldest first */
    @GuardedBy("this")
    private final Map<String, Commit> commits = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean hasForgotten;

    OwnCommits() {}

    /** Returns what tells an entry from the one that another process has stored in its place. */
    public static int checksum(byte[] entry) {
        CRC32 checksum = new CRC32();
        checksum.update(entry, 0, entry.length);
        return (int) checksum.getValue();
    }

    /** Records the head of a log after a commit, and the {@link #checksum} of its last entry. */
    public synchronized void add(String space, Head head, int checksum, boolean hasEvents) {
        Commit before = commits.remove(space);
        Head earlierEvents = before == null ? null : before.withEvents;
        commits.put(space, new Commit(space, head, checksum, hasEvents ? head : earlierEvents));
        if (commits.size() > REMEMBERED_SPACES) {
            commits.remove(commits.keySet().iterator().next());
            hasForgotten = true;
        }
    }

    /** Returns the head after the last events of this lease in a space, or null if it is unknown. A read that has it has all of them. */
    public synchronized @Nullable Head lastWithEvents(String space) {
        Commit commit = commits.get(space);
        return commit == null ? null : commit.withEvents;
    }

    synchronized void forgetEvents(String space) {
        commits.computeIfPresent(space, (name, commit) -> new Commit(name, commit.head, commit.checksum, null));
    }

    /**
     * Asks a restored store for these commits, the newest first. A store that has one commit has all earlier ones.
     *
     * @param hasStart whether the store has the commit with which the lease began
     */
    Comparison compareWith(Store store, boolean hasStart) {
        List<Commit> newestFirst;
        boolean isComplete;
        synchronized (this) {
            newestFirst = new ArrayList<>(commits.values());
            isComplete = !hasForgotten;
        }
        Collections.reverse(newestFirst);
        Set<String> lost = new TreeSet<>();
        Set<String> unknown = new HashSet<>();
        Map<String, Head> heads = new HashMap<>();
        for (int index = 0; index < newestFirst.size(); index++) {
            if (index % NAMES_OF_A_QUERY == 0) {
                heads.putAll(store.heads(newestFirst.stream()
                        .skip(index)
                        .limit(NAMES_OF_A_QUERY)
                        .map(Commit::space)
                        .toList()));
            }
            Commit commit = newestFirst.get(index);
            Head head = heads.getOrDefault(commit.space, Head.NONE);
            if (head.equals(commit.head)) {
                return new Comparison(lost, unknown, true);
            } else if (head.generation() < commit.head.generation()) {
                lost.add(commit.space);
            } else if (head.generation() == commit.head.generation()) {
                compareEntry(store, commit, head, lost, unknown);
            }
        }
        return new Comparison(lost, unknown, hasStart && isComplete);
    }

    /* Other processes may have written beyond the position of a lost commit. */
    private static void compareEntry(Store store, Commit commit, Head head, Set<String> lost, Set<String> unknown) {
        long position = commit.head.position();
        if (head.position() < position) {
            lost.add(commit.space);
            return;
        }
        List<Store.Entry> entries = store.read(commit.space, position - 1).entries();
        if (entries.isEmpty() || entries.get(0).position() != position) {
            unknown.add(commit.space);
        } else if (checksum(entries.get(0).data()) != commit.checksum) {
            lost.add(commit.space);
        }
    }
}
