// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The latest clients that have opened a document under a name that was once deleted. If one returns with edits of which none is stored, only
 * this tells it from a page with the deleted document, since a deletion leaves no trace of its clients. Thread-safe.
 */
final class Newcomers {

    private static final int REMEMBERED = 10_000;

    /** A client in one document of a name, which the deletions of the space and of the object tell from the others. */
    record Client(String document, int deletions, long generation, long id) {}

    private final Set<Client> clients = new LinkedHashSet<>();

    synchronized void add(Client client) {
        clients.add(client);
        if (clients.size() > REMEMBERED) {
            clients.remove(clients.iterator().next());
        }
    }

    synchronized boolean contains(Client client) {
        return clients.contains(client);
    }
}
