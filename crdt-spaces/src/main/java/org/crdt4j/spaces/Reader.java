// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.store.Store.Head;

/** Keeps the loaded spaces up to date with the store, and replaces those that are stale. Thread-safe. */
final class Reader {

    private static final int NAMES_OF_A_QUERY = 1_000;

    private final Engine engine;
    private final Jobs jobs;

    Reader(Engine engine) {
        this.engine = engine;
        jobs = new Jobs(
                engine.threads.readers,
                this::refresh,
                failure -> engine.monitor.failed("changes of other processes cannot be read now", failure));
    }

    /** Refreshes a space soon, if it is loaded. */
    void request(String space) {
        if (engine.cache.contains(space)) {
            jobs.request(space);
        }
    }

    /** Takes the hint that a space has a new commit. A load that is under way may have missed it. */
    void hint(String space, long tag, long writer) {
        Resident resident = engine.cache.peek(space);
        if (resident == null
                || resident.isStale()
                || (resident.head().tag() != tag && resident.tenure().lease.identity() != writer)) {
            request(space);
        }
    }

    /** Compares the heads of all loaded spaces, since hints may get lost. */
    void poll() {
        List<Resident> all = engine.cache.values();
        for (int from = 0; from < all.size(); from += NAMES_OF_A_QUERY) {
            Map<String, Resident> part = new HashMap<>();
            all.subList(from, Math.min(all.size(), from + NAMES_OF_A_QUERY)).forEach(each -> part.put(each.name, each));
            engine.store.heads(part.keySet()).forEach((space, head) -> {
                Resident resident = part.get(space);
                if (resident != null && (resident.isStale() || !head.equals(resident.head()))) {
                    request(space);
                }
            });
        }
    }

    /** Makes sure that the next use of a space sees a head of its log. */
    void reach(String space, Head head) {
        Resident resident = engine.cache.peek(space);
        if (resident == null || !head.equals(resident.head())) {
            refresh(space);
        }
    }

    /** Applies what the store has now, if the space is loaded. */
    void refresh(String space) {
        boolean isDone = false;
        while (!isDone) {
            Resident resident = engine.cache.acquireIfLoaded(space);
            if (resident == null) {
                return;
            }
            try {
                isDone = refresh(resident);
            } finally {
                engine.cache.releaseUnused(resident);
            }
        }
    }

    /* returns false if the resident has to be replaced */
    private boolean refresh(Resident resident) {
        Head known = resident.head();
        Reading reading = new Reading(engine.store, resident.name, known.position());
        if (resident.isStale()) {
            return false;
        } else if (hasGoneBack(known, reading.head)) {
            engine.writer.distrust(resident.tenure());
        } else if (reading.head.generation() != known.generation()) {
            resident.end(Reason.DELETED);
            return false;
        } else {
            resident.take(reading);
            resident.settle();
        }
        return true;
    }

    private static boolean hasGoneBack(Head known, Head now) {
        if (now.generation() != known.generation()) {
            return now.generation() < known.generation();
        }
        return now.position() < known.position()
                || (now.position() == known.position() && known.tag() != 0 && now.tag() != known.tag());
    }
}
