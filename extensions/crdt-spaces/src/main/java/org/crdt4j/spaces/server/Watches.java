// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.jspecify.annotations.Nullable;

/** The spaces of one session: it tells the client when to ask about them. The queue of the session owns it. */
final class Watches {

    /** What a session may watch although others have used up the shared memory. */
    private static final int FREE_SPACES = 128;

    /** What a session may watch in addition to its limit. Empty spaces do not count against that, but their watches take memory too. */
    private static final int EMPTY_SPACES = 20_000;

    private final Hub hub;
    private final Session session;
    private final Map<String, Watch> all = new HashMap<>();
    private final Set<Watch> visited = new HashSet<>();
    private int counted;

    Watches(Hub hub, Session session) {
        this.hub = hub;
        this.session = session;
    }

    /** Returns the watch of a space, which is added if necessary; null if there are too many. */
    @Nullable
    Watch of(String space) {
        Watch watch = all.get(space);
        if (watch == null && hasRoom()) {
            watch = new Watch(session, space);
            all.put(space, watch);
            hub.add(watch);
        }
        return watch;
    }

    private boolean hasRoom() {
        return all.size() - EMPTY_SPACES < hub.rules.maxSpaces()
                && (all.size() < FREE_SPACES || hub.watchBytes.get() < HeapBudget.watches());
    }

    /** Records whether a space has content. Returns false if it has, and the session has reached its limit of such spaces. Thread-safe. */
    synchronized boolean admit(Watch watch, boolean hasContent) {
        if (hasContent && !watch.isCounted && counted >= hub.rules.maxSpaces()) {
            return false;
        }
        counted += (hasContent ? 1 : 0) - (watch.isCounted ? 1 : 0);
        watch.isCounted = hasContent;
        return true;
    }

    /** Watches spaces, and says where the client's tags are wrong. No space is loaded. */
    Frame.Tags compare(Frame.Watch request) {
        Map<String, Watch> readable = new HashMap<>();
        for (String space : request.spaces()) {
            Watch watch = of(space); // before the heads are read, so that no commit goes unnoticed
            if (watch != null && !watch.isAsking) {
                watch.access = accessOr(watch, Access.NONE);
                if (watch.access != Access.NONE) {
                    readable.put(space, watch);
                }
            }
        }
        Map<String, Store.Head> heads = hub.spaces.store().heads(readable.keySet());
        readable.forEach((space, watch) -> {
            Store.Head head = heads.getOrDefault(space, Store.Head.NONE);
            watch.tag = admit(watch, head.position() > 0) ? head.tag() : Frame.NO_TAG;
        });
        Map<Integer, List<Long>> differing = new TreeMap<>();
        List<List<String>> groups = Frames.groups(request.spaces(), Frame.GROUP);
        for (int index = 0; index < groups.size(); index++) {
            List<Long> tags = groups.get(index).stream()
                    .map(readable::get)
                    .map(watch -> watch == null ? Frame.NO_TAG : watch.tag)
                    .toList();
            if (Frames.digest(tags) != request.digests().get(index)) {
                differing.put(index, tags);
            }
        }
        readable.values().stream().filter(Watch::hasNews).forEach(session::markDue);
        return new Frame.Tags(differing);
    }

    /* A rule that fails for one space must neither take it from the device nor hold up the others. */
    private Access accessOr(Watch watch, Access otherwise) {
        try {
            return session.access(watch.space);
        } catch (Violation closed) {
            throw closed;
        } catch (RuntimeException failure) {
            hub.failed("the access rule has failed", failure);
            return otherwise;
        }
    }

    /** Sends what is due for a space; returns false if some of it has to wait. */
    boolean serve(Watch watch) {
        if (all.get(watch.space) != watch) {
            return true;
        }
        boolean isInDoubt = !watch.isAsking && watch.takeDoubt();
        if (!watch.isAsking
                && !watch.isTold
                && (watch.hasNews() || (isInDoubt && accessOr(watch, watch.access) != watch.access))) {
            watch.isTold = true;
            session.send(new Frame.Changed(watch.space));
        }
        SessionPresence presence = watch.presence;
        return presence == null
                || !(presence.isDue() || isInDoubt)
                || presence.serve(() -> accessOr(watch, Access.NONE) != Access.NONE);
    }

    void visit(Frame.Here here) {
        Map<String, String> state = here.state();
        Watch watch = state == null ? all.get(here.space()) : of(here.space());
        if (watch == null) {
            return; // the answer to its request says that there are too many
        } else if (state == null) {
            endVisit(watch);
            return;
        }
        if (visited.add(watch) && visited.size() > Frame.MAX_PRESENCES) {
            throw new Violation("a client may be present in " + Frame.MAX_PRESENCES + " spaces");
        }
        SessionPresence presence = watch.presence == null ? new SessionPresence(hub, watch) : watch.presence;
        watch.presence = presence;
        presence.set(state);
    }

    private void endVisit(Watch watch) {
        visited.remove(watch);
        if (watch.presence != null) {
            watch.presence.exit();
            watch.presence = null;
        }
    }

    /** Asks the access rule again for the spaces in which the client is present. */
    void recheckPresence() {
        for (Watch watch : visited) {
            Objects.requireNonNull(watch.presence).refresh();
        }
    }

    void recheckAll() {
        all.values().forEach(Watch::recheckSoon);
    }

    void leave(String space) {
        Watch watch = all.get(space);
        if (watch != null && watch.isAsking) {
            throw new Violation("a space was left before its answer");
        } else if (watch != null) {
            all.remove(space);
            admit(watch, false);
            hub.remove(watch);
            endVisit(watch);
        }
    }

    void close() {
        all.values().forEach(hub::remove);
        all.clear();
        List.copyOf(visited).forEach(this::endVisit);
    }
}
