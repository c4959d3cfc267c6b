// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.SyncRules;
import org.crdt4j.replica.unreadable.UnreadableObjects;

/** Decides whether an upload can be applied completely, and harms no other writer. Changes nothing. Used once, under the replica's lock. */
public final class UploadCheck {

    private final ReplicaState state;
    private final UnreadableObjects unreadable;
    private final Predicate<ReplicaId> mayWrite;
    private final ContentCheck contents;
    private final WithdrawnParents parents;

    /* the events that are here once the pushes checked so far are applied */
    private final Map<ReplicaId, Long> reached = new HashMap<>();

    /* by name and type; a new object has to be the same for all pushes */
    private final Map<List<String>, ObjectEntry<?, ?, ?>> entries = new HashMap<>();

    public UploadCheck(
            ReplicaState state, UnreadableObjects unreadable, Predicate<ReplicaId> mayWrite, UploadDeltas deltas) {
        this.state = state;
        this.unreadable = unreadable;
        Map<ReplicaId, Boolean> answers = new HashMap<>();
        this.mayWrite = origin -> !origin.equals(state.id()) && answers.computeIfAbsent(origin, mayWrite::test);
        contents = new ContentCheck(state, this.mayWrite, this::reached, deltas);
        parents = new WithdrawnParents(state, this::reached, deltas);
    }

    /**
     * Returns the pushes of an upload, without decoding their deltas.
     *
     * @throws CrdtException if it has anything else
     */
    public static List<Message.AnyPush> pushesIn(List<byte[]> messages, Codec codec) {
        List<Message.AnyPush> all = new ArrayList<>(1);
        for (byte[] bytes : messages) {
            checkPlain(bytes);
            if (!all.addAll(PushJoin.pushesIn(codec.decode(MessageFormat.INSTANCE, bytes)))) {
                throw WireInput.corrupt("an upload with other messages than changes");
            }
        }
        return all;
    }

    /**
     * Checks the pushes of an upload, and returns the new ones.
     *
     * @throws CrdtException if it is refused
     */
    public List<Message.AnyPush> accepted(List<Message.AnyPush> pushes) {
        List<Message.AnyPush> accepted = new ArrayList<>(pushes.size());
        for (Message.AnyPush push : pushes) {
            if (push.last() > reached(push.origin())) {
                accepted.add(checked(push));
            }
        }
        return accepted;
    }

    /** Returns the events of the pushes in an upload that have a type or a class which is not known here. */
    public CausalContext unreadableIn(byte[] upload) {
        checkPlain(upload);
        MutableCausalContext events = new MutableCausalContext();
        for (Message.AnyPush push : PushJoin.pushesIn(state.codec().decode(MessageFormat.INSTANCE, upload))) {
            if (push.last() > reached(push.origin())
                    && !push.parts().stream().allMatch(part -> isReadable(part.row()))) {
                events.addInterval(push.origin(), push.first(), push.last());
            }
        }
        return events.snapshot();
    }

    /* It decodes as the check of the content does, which refuses the unknown values that a document would otherwise keep. */
    private boolean isReadable(Message.Row row) {
        try {
            checkPlain(row.content());
            Set<ReplicaId> unused = EventWatch.originsIn(entryOf(row).type().format(), row.content(), state.codec());
            return true;
        } catch (CrdtException refusal) {
            return !(refusal instanceof IncompatibleTypeException);
        }
    }

    /** Refuses a compressed message: the size of an upload has to limit what it costs. */
    public static void checkPlain(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != Codec.FORMAT_VERSION) {
            throw WireInput.corrupt("an upload that is compressed, or of another format");
        }
    }

    private long reached(ReplicaId origin) {
        Long known = reached.get(origin);
        return known == null ? state.received().contiguous(origin) : known;
    }

    /* returns it without its stamp, which could make later pushes of this origin wait */
    private Message.AnyPush checked(Message.AnyPush push) {
        checkAuthor(push);
        Set<Long> numbers = new HashSet<>();
        List<Message.Part> parts = new ArrayList<>();
        for (Message.Part part : push.parts()) {
            Message.Row row = part.row();
            if (ObjectNames.isInternal(row.name())) {
                throw WireInput.corrupt("an upload that changes an object of the library");
            } else if (!numbers.add(part.last())) {
                throw WireInput.corrupt("one event number for two objects");
            }
            checkPlain(row.content());
            ObjectEntry<?, ?, ?> entry = entryOf(row);
            contents.check(entry, push.origin(), part);
            parts.add(new Message.Part(part.previous(), part.last(), parents.removedIn(entry, push.origin(), part)));
        }
        reached.put(push.origin(), push.last());
        return PushJoin.push(push.origin(), push.first(), push.last(), parts);
    }

    private void checkAuthor(Message.AnyPush push) {
        ReplicaId origin = push.origin();
        if (!mayWrite.test(origin)) {
            throw ContentCheck.notPermitted(origin);
        } else if (state.received().isRetired(origin)) {
            throw new StaleReplicaException("replica " + origin + " was retired, and needs a new replica ID");
        } else if (state.settings().rules().isImpossible(push.last())) {
            throw new LimitExceededException("event " + push.last() + " of replica " + origin
                    + " is above the limit of " + SyncRules.MAX_EVENTS);
        } else if (push.first() > reached(origin) + 1) {
            throw ContentCheck.missing(origin, push.first() - 1);
        }
    }

    private ObjectEntry<?, ?, ?> entryOf(Message.Row row) {
        ObjectEntry<?, ?, ?> entry =
                entries.computeIfAbsent(List.of(row.name(), row.type()), key -> unreadable.entryOf(row));
        if (!entry.isReadable()) {
            throw entry.whyUnreadable().orElseThrow(); // what cannot be read cannot be checked
        }
        return entry;
    }
}
