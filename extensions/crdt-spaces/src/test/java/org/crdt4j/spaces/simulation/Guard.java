// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReason;

/** Reads all that a server sends on one connection, and compares it with the rights that the user has at that moment. */
final class Guard {

    private final World world;
    private final String user;
    private final Set<String> uploading = new HashSet<>();

    /* The spaces whose next answer tells a denied device to keep its copy. That device has to ask again from time to time. */
    private final Set<String> kept = new HashSet<>();
    private List<String> watched = List.of();

    Guard(World world, String user) {
        this.world = world;
        this.user = user;
    }

    /** Takes a frame that the server is about to get. */
    void note(byte[] message) {
        Frame frame = Frames.decode(message);
        if (frame instanceof Frame.Watch watch) {
            watched = watch.spaces();
        } else if (frame instanceof Frame.Sync sync && sync.upload().length > 0) {
            uploading.add(sync.space());
        }
    }

    void check(byte[] message) {
        String bytes = new String(message, StandardCharsets.ISO_8859_1);
        world.application.sent(user, bytes);
        for (String space : World.SPACES) {
            if (bytes.contains(Model.stamp(space))) {
                world.count("frames with words");
                mayRead(space, "words");
            }
        }
        Frame frame = Frames.decode(message);
        world.note(() -> "  to " + user + ": " + frame);
        if (frame instanceof Frame.Reason why && why.reason().kind() == SyncReason.Kind.NO_ACCESS) {
            kept.add(why.space());
            world.count("copies kept without access");
        } else if (frame instanceof Frame.State
                || (frame instanceof Frame.Declined declined && !kept.remove(declined.space()))) {
            world.answeredAt = world.agenda.now();
        }
        if (frame instanceof Frame.State state) {
            /* An upload that was taken before the access ended is still confirmed, but without content. */
            if (!uploading.remove(state.space()) || state.totalBytes() > 0) {
                mayRead(state.space(), "a state");
            }
        } else if (frame instanceof Frame.More more) {
            world.count("parts of large states");
            mayRead(more.space(), "a part of a state");
        } else if (frame instanceof Frame.Kept) {
            world.count("slices of large transactions");
        } else if (frame instanceof Frame.Peer peer && peer.state() != null) {
            mayRead(peer.space(), "a presence");
        } else if (frame instanceof Frame.Changed changed && !world.model.couldEverRead(user, changed.space())) {
            world.fail(user + " hears of a change of " + changed.space());
        } else if (frame instanceof Frame.Declined declined) {
            uploading.remove(declined.space());
            world.count("declined: " + declined.why());
            if (declined.why() == Frame.Why.NO_ACCESS) {
                world.model.denied(user, declined.space());
            }
        } else if (frame instanceof Frame.Tags tags) {
            tags.groups().forEach((group, values) -> {
                for (int index = 0; index < values.size(); index++) {
                    if (values.get(index) != Frame.NO_TAG) {
                        mayRead(watched.get(group * Frame.GROUP + index), "the tag");
                    }
                }
            });
        }
    }

    private void mayRead(String space, String what) {
        if (world.model.access(user, space) == Access.NONE) {
            world.fail(user + " gets " + what + " of " + space + " without access");
        }
    }
}
