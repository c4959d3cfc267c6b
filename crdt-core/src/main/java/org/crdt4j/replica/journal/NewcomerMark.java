// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;

/**
 * The record that says whether a storage has never had the data of a cluster, so that its own changes do not make a node ready. The last such
 * record applies. A storage without one counts as having had the data, since releases before 2.0.0 wrote none.
 */
final class NewcomerMark {

    /* It is a row without events, which earlier releases read and ignore. Its set has one element, or none once the mark is cleared. */
    private static final String OBJECT = "\u0000newcomer";

    private NewcomerMark() {}

    static byte[] record(boolean isSet, Codec codec) {
        byte[] content = codec.plain().encode(Elements.format(), Elements.copyOf(isSet ? List.of(true) : List.of()));
        Message.Row row = new Message.Row(
                OBJECT, GrowOnlySet.type().name(), VersionVector.empty(), CausalContext.empty(), content);
        return codec.encode(MessageFormat.INSTANCE, Message.Rows.alone(row, VersionVector.empty()));
    }

    /** Passes a stored mark to the journal; returns false if the message is no mark. */
    static boolean restore(Message message, Codec codec, Journal journal) {
        if (!(message instanceof Message.Rows rows
                && rows.rows().size() == 1
                && rows.rows().get(0).name().equals(OBJECT)
                && rows.rows().get(0).clock().isEmpty())) {
            return false;
        }
        journal.isNewcomer = !codec.decode(Elements.format(), rows.rows().get(0).content())
                .all()
                .isEmpty();
        return true;
    }
}
