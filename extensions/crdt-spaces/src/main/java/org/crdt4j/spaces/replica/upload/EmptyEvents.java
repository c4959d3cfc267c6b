// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.replica.message.Message;
import org.crdt4j.set.AddWinsSet;

/** Events that change nothing. The events of a replica ID have no gaps, so these take the numbers of changes that a device does not send. */
public final class EmptyEvents {

    /** The object that they name. It stays empty, so applications and their rules do not see it. */
    public static final String OBJECT = "crdt4j:withdrawn";

    /** That object, and the one that clients of release 0.4.0 name after a first sign-in. */
    static final List<Effect.Key> KEYS = List.of(
            new Effect.Key(OBJECT, EnableWinsFlag.type().name()),
            new Effect.Key("$crdt4j", AddWinsSet.type().name()));

    /* A replica finds the changed objects by their last events, so no event of another object may count as one of OBJECT. */
    private static final String SKIPPED = "crdt4j:skipped";

    private EmptyEvents() {}

    /** Returns the content of such an event. */
    public static Message.Row row(Codec codec) {
        return row(OBJECT, codec);
    }

    private static Message.Row row(String object, Codec codec) {
        var type = EnableWinsFlag.type();
        return Message.Row.ofDelta(object, type, codec.plain().encode(type.format(), type.bottom()));
    }

    /** Returns such events for a range of numbers. */
    public static Message.AnyPush push(ReplicaId origin, long first, long last, Codec codec) {
        return new Message.Push(origin, first, last, first - 1, row(codec));
    }

    /** Returns whether a row is the content of such an event. */
    public static boolean isEmpty(Message.Row row) {
        return row.name().equals(OBJECT);
    }

    /** Returns a push with the numbers of another one and with only some of its parts, or others in their places. */
    public static Message.AnyPush keeping(Message.AnyPush push, List<Message.Part> kept, Codec codec) {
        return keeping(push, kept, OBJECT, codec);
    }

    /** Like {@link #keeping}, for a temporary replica that skips the other parts although they exist. */
    public static Message.AnyPush skippingOthers(Message.AnyPush push, List<Message.Part> kept, Codec codec) {
        return keeping(push, kept, SKIPPED, codec);
    }

    private static Message.AnyPush keeping(Message.AnyPush push, List<Message.Part> kept, String empty, Codec codec) {
        List<Message.Part> parts = new ArrayList<>();
        kept.forEach(part -> parts.add(new Message.Part(push.first() - 1, part.last(), part.row())));
        if (parts.stream().noneMatch(part -> part.last() == push.last())) {
            parts.add(new Message.Part(push.first() - 1, push.last(), row(empty, codec)));
        }
        return PushJoin.push(push.origin(), push.first(), push.last(), parts);
    }
}
