// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.Listings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.jspecify.annotations.Nullable;

/** Keeps one client informed of the spaces that the application lists for its user. The queue of the session owns it. */
final class Listing {

    private static final int RETRY_TICKS = 2 * EndpointSettings.TICKS_A_SECOND;

    private final Hub hub;
    private final Session session;
    private final Runnable refreshSoon;

    /* The name of the user, once the client has asked for the list. Other threads read it. */
    private volatile @Nullable String follower;

    /* The list that the client has. Until the first answer only its digest is known. */
    private @Nullable NavigableSet<String> sent;
    private long digest;

    /* The number of the client's latest request, and of the latest one that was answered. */
    private long asked;
    private long answered;
    private boolean isDue;
    private long retryAt;

    Listing(Hub hub, Session session) {
        this.hub = hub;
        this.session = session;
        refreshSoon = session.coalescing(this::refresh);
    }

    void ask(Frame.ListSpaces request) {
        follower = session.user().name();
        digest = request.digest();
        asked = request.number();
        refresh();
    }

    /** Asks the application again at the end of the present task. */
    void refresh() {
        isDue = follower != null;
    }

    /** Takes the news that the list of a user may have changed. Thread-safe. */
    void changed(String user) {
        if (user.equals(follower)) {
            refreshSoon.run();
        }
    }

    /** Sends what is due; returns false if that has to wait. */
    boolean serve() {
        if (!isDue) {
            return true;
        } else if (hub.now() < retryAt || !session.hasRoom()) {
            return false;
        }
        Supplier<? extends Collection<String>> source = session.user().spaces();
        if (source == null) {
            follower = null;
            session.send(new Frame.Listed(asked, Frame.ListPart.NO_LIST, List.of()));
        } else {
            NavigableSet<String> names;
            try {
                names = new TreeSet<>(ApplicationCode.call(source));
                names.forEach(Store::checkName);
            } catch (RuntimeException failure) { // the client keeps the list that it has
                hub.failed("the spaces of a user cannot be listed now", failure);
                retryAt = hub.now() + RETRY_TICKS;
                return false;
            }
            send(names);
        }
        isDue = false;
        return true;
    }

    private void send(NavigableSet<String> names) {
        NavigableSet<String> before = sent;
        if (before == null && Listings.digest(names) == digest) {
            before = names;
        }
        if (names.equals(before) && answered == asked) {
            return;
        } else if (before == null) {
            session.send(new Frame.Listed(asked, Frame.ListPart.CLEAR, List.of()));
            before = new TreeSet<>();
        }
        sendLacking(Frame.ListPart.REMOVED, before, names);
        sendLacking(Frame.ListPart.ADDED, names, before);
        session.send(new Frame.Listed(asked, Frame.ListPart.END, List.of()));
        sent = names;
        answered = asked;
    }

    private void sendLacking(Frame.ListPart part, NavigableSet<String> names, NavigableSet<String> others) {
        List<String> lacking =
                names.stream().filter(name -> !others.contains(name)).toList();
        for (List<String> page : Frames.groups(lacking, Frame.MAX_NAMES)) {
            session.send(new Frame.Listed(asked, part, page));
        }
    }
}
