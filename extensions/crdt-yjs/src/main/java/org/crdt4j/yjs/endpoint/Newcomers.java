// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.Set;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;

/**
 * The latest clients that have opened a document under a name that was deleted without a record. If one returns with
 * edits of which none is stored, only this tells it from a page with the deleted document. Thread-safe.
 */
final class Newcomers {

    private static final int REMEMBERED = 10_000;

    /** A client of a document. The two counts of deletions distinguish the documents that have had the same name. */
    record Client(String document, int deletions, long generation, long id) {}

    private final RankedLock lock = new RankedLock(Rank.LEAF);

    @GuardedBy("lock")
    private final Set<Client> clients = new LinkedHashSet<>();

    void add(Client client) {
        lock.lock();
        try {
            clients.add(client);
            if (clients.size() > REMEMBERED) {
                clients.remove(clients.iterator().next());
            }
        } finally {
            lock.unlock();
        }
    }

    boolean contains(Client client) {
        lock.lock();
        try {
            return clients.contains(client);
        } finally {
            lock.unlock();
        }
    }
}
