// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** Decides which spaces are asked about, and passes the server's frames to their rounds. The client's queue owns it. */
final class Rounds {

    /* No further upload begins while this much is on its way. */
    private static final int UPLOAD_BYTES = 1 << 20;

    /* So many names of the greatest length fit into the smallest message that a server may ask for. */
    private static final int NAME_BYTES = 640;
    private static final int STUCK_BEATS = 20;

    /* A large transaction is one message, which gets the time of a slow network. */
    private static final int LEAST_BYTES_OF_A_BEAT = 64 << 10;

    private final Client client;
    private final Set<Track> due = new LinkedHashSet<>();
    private final Map<String, Round> open = new HashMap<>();

    /* the spaces of each watch that has no answer yet */
    private final Deque<List<Track>> unchecked = new ArrayDeque<>();
    private int beatsWithoutAnswer;

    Rounds(Client client) {
        this.client = client;
    }

    /** Asks about a space soon, if there is a reason. */
    void consider(Track track) {
        if (client.connection.offline() == null) {
            due.add(track);
        }
        publish(track);
    }

    void publish(Track track) {
        Round round = open.get(track.space);
        boolean needsStore = round != null || track.hasUnsent();
        SyncReason obstacle = needsStore ? client.obstacle() : client.connection.offline();
        track.publish(
                obstacle == null && round != null ? round.delay() : obstacle,
                round != null,
                client.shelf.of(track.space));
    }

    /** Begins as many rounds as the server allows. */
    void proceed() {
        while (!due.isEmpty() && open.size() < Frame.WINDOW && uploadBytes() < UPLOAD_BYTES) {
            Track track = due.iterator().next();
            due.remove(track);
            if (!track.isLeft && track.pause == null && !open.containsKey(track.space)) {
                Round round = new Round(client, track);
                open.put(track.space, round);
                round.begin();
            }
        }
    }

    boolean isAsking(Track track) {
        return open.containsKey(track.space);
    }

    boolean isOpen(Round round) {
        return open.get(round.track.space) == round;
    }

    /**
     * Takes a round out.
     *
     * @param goesOn whether there may be more to do for its space
     */
    void ended(Round round, boolean goesOn) {
        Track track = round.track;
        open.remove(track.space);
        if (track.isLeft) {
            client.connection.send(new Frame.Leave(track.space));
        } else if (goesOn) {
            due.add(track);
        }
        if (!track.hasUnsent()) {
            track.retries.succeeded();
        }
        track.retries.schedule(client, track);
        track.heldBack.schedule(client, track);
        publish(track);
    }

    void connected() {
        List<Track> settled = new ArrayList<>();
        for (Track track : client.tracks.active()) {
            track.isUnchecked = !track.hasUnsent()
                    && track.waiting.isEmpty()
                    && track.cursor.tag() != Frame.NO_TAG
                    && !client.shelf.awaitsAccess(track.space)
                    && client.shelf.inSpace(track.space).isEmpty()
                    && track.heldBack.reason(client.shelf.of(track.space)) == null;
            track.isOutdated = !track.isUnchecked;
            (track.isUnchecked ? settled : due).add(track);
            publish(track);
        }
        int most = Math.max(1, Math.min(Frame.MAX_NAMES, client.connection.maxMessageBytes() / NAME_BYTES));
        for (List<Track> tracks : Frames.groups(settled, most)) {
            List<Long> tags = tracks.stream().map(track -> track.cursor.tag()).toList();
            unchecked.add(tracks);
            client.connection.send(new Frame.Watch(
                    tracks.stream().map(track -> track.space).toList(),
                    Frames.groups(tags, Frame.GROUP).stream()
                            .map(Frames::digest)
                            .toList()));
        }
    }

    /** Makes the server send something, unless an answer is due anyway. */
    void ping() {
        if (open.isEmpty() && unchecked.isEmpty()) {
            unchecked.add(List.of());
            client.connection.send(new Frame.Watch(List.of(), List.of()));
        }
    }

    void disconnected() {
        open.values().forEach(Round::broken);
        open.clear();
        due.clear();
        unchecked.clear();
        beatsWithoutAnswer = 0;
        for (Track track : client.tracks.byName.values()) {
            track.startOver();
            track.pause = null;
            publish(track);
        }
    }

    /** Counts a beat, and returns whether requests have had no answer for minutes. */
    boolean isStuck() {
        beatsWithoutAnswer = open.isEmpty() && unchecked.isEmpty() ? 0 : beatsWithoutAnswer + 1;
        return beatsWithoutAnswer > STUCK_BEATS + uploadBytes() / LEAST_BYTES_OF_A_BEAT;
    }

    private long uploadBytes() {
        return open.values().stream().mapToLong(Round::uploadBytes).sum();
    }

    void handle(Frame frame) {
        if (frame instanceof Frame.Changed changed) {
            outdated(client.tracks.byName.get(changed.space()));
            return;
        }
        beatsWithoutAnswer = 0;
        if (frame instanceof Frame.Tags tags && !unchecked.isEmpty()) {
            compare(unchecked.remove(), tags);
        } else if (frame instanceof Frame.Reason explained) {
            Round round = open.get(explained.space());
            if (round != null) {
                round.explained(explained.reason());
            }
        } else if (frame instanceof Frame.Refused refused) {
            roundOf(refused.space()).refused(refused);
        } else if (frame instanceof Frame.State state) {
            roundOf(state.space()).take(state);
        } else if (frame instanceof Frame.More more) {
            roundOf(more.space()).take(more.data());
        } else if (frame instanceof Frame.Declined declined) {
            roundOf(declined.space()).declined(declined.why());
        } else {
            throw outOfPlace();
        }
    }

    static CorruptDataException outOfPlace() {
        return new CorruptDataException("a frame of the server is out of place");
    }

    private Round roundOf(String space) {
        Round round = open.get(space);
        if (round == null) {
            throw outOfPlace();
        }
        return round;
    }

    /** Asks about a space soon. */
    void outdated(@Nullable Track track) {
        if (track != null) {
            track.isOutdated = true;
            consider(track);
        }
    }

    private void compare(List<Track> tracks, Frame.Tags answer) {
        for (int index = 0; index < tracks.size(); index++) {
            Track track = tracks.get(index);
            List<Long> tags = answer.groups().get(index / Frame.GROUP);
            track.isUnchecked = false;
            if (tags != null && tags.get(index % Frame.GROUP) != track.cursor.tag()) {
                outdated(track);
            } else {
                publish(track);
            }
        }
    }

    ReplicaObjects reset(Track track) {
        ReplicaObjects copy = client.tracks.drop(track, SpaceHost.Cause.ASKED, Reasons.RESET);
        track.fail(track.dropReason);
        consider(track);
        return copy;
    }

    ReplicaObjects leave(Track track) {
        /* First, so that a use in the meantime counts. Work that awaits access can be sent only if its space is synchronised. */
        track.isLeft = !client.shelf.awaitsAccess(track.space);
        ReplicaObjects copy = client.tracks.delete(track);
        track.fail(track.dropReason);
        if (track.isLeft && !open.containsKey(track.space) && client.connection.offline() == null) {
            client.connection.send(new Frame.Leave(track.space));
        }
        consider(track);
        return copy;
    }
}
