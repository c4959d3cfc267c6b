// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.util.Base64;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.jspecify.annotations.Nullable;

/**
 * The message of an export that describes one class. It is a row without events, which earlier releases read and ignore. Its one element is
 * the description in Base64.
 */
final class ClassesRow {

    private static final String OBJECT = "\u0000classes";

    private ClassesRow() {}

    static byte[] messageOf(ClassLayout layout) {
        String element = Base64.getEncoder().encodeToString(new ClassLayouts(List.of(layout)).toBytes());
        byte[] content = Codec.standard().encode(Elements.format(), Elements.copyOf(List.of(element)));
        Message.Row row = new Message.Row(
                OBJECT, GrowOnlySet.type().name(), VersionVector.empty(), CausalContext.empty(), content);
        return Codec.standard().encode(MessageFormat.INSTANCE, Message.Rows.alone(row, VersionVector.empty()));
    }

    /** Returns the layouts in a message, or null if it is any other message. */
    static @Nullable ClassLayouts layoutsIn(byte[] message) {
        Message.Row row = rowIn(message);
        if (row == null) {
            return null;
        }
        ClassLayouts layouts = ClassLayouts.NONE;
        try {
            for (Object element :
                    Codec.standard().decode(Elements.format(), row.content()).all()) {
                layouts = layouts.with(ClassLayouts.parse(Base64.getDecoder().decode(String.valueOf(element))));
            }
        } catch (CrdtException | IllegalArgumentException damage) {
            throw new CorruptDataException(
                    "the export has a description of classes that is damaged, or was written by a newer version",
                    damage);
        }
        return layouts;
    }

    private static Message.@Nullable Row rowIn(byte[] message) {
        try {
            return Codec.standard().decode(MessageFormat.INSTANCE, message) instanceof Message.Rows rows
                            && rows.rows().size() == 1
                            && rows.rows().get(0).name().equals(OBJECT)
                    ? rows.rows().get(0)
                    : null;
        } catch (CrdtException otherMessage) { // the importing replica reads it with its own limits
            return null;
        }
    }
}
