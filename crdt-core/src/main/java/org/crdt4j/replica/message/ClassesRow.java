// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.Base64;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.jspecify.annotations.Nullable;

/**
 * The message of an export or a storage that describes one class. It is a row without events, which earlier releases read and ignore. Its one element is
 * the description in Base64.
 */
public final class ClassesRow {

    private static final String OBJECT = "\u0000classes";

    private ClassesRow() {}

    public static byte[] messageOf(ClassLayout layout) {
        String element = Base64.getEncoder().encodeToString(new ClassLayouts(List.of(layout)).toBytes());
        byte[] content = Codec.standard().encode(Elements.format(), Elements.copyOf(List.of(element)));
        Message.Row row = new Message.Row(
                OBJECT, GrowOnlySet.type().name(), VersionVector.empty(), CausalContext.empty(), content);
        return Codec.standard().encode(MessageFormat.INSTANCE, Message.Rows.alone(row, VersionVector.empty()));
    }

    /** Returns the layouts in a message, or null if it is any other message. */
    public static @Nullable ClassLayouts layoutsIn(byte[] message) {
        Message decoded;
        try {
            decoded = Codec.standard().decode(MessageFormat.INSTANCE, message);
        } catch (CrdtException otherMessage) { // the importing replica reads it with its own limits
            return null;
        }
        return layoutsIn(decoded);
    }

    /** Like the other form, for a message that is decoded already. */
    public static @Nullable ClassLayouts layoutsIn(Message message) {
        if (!(message instanceof Message.Rows rows
                && rows.rows().size() == 1
                && rows.rows().get(0).name().equals(OBJECT)
                && rows.rows().get(0).clock().isEmpty())) {
            return null;
        }
        Message.Row row = rows.rows().get(0);
        ClassLayouts layouts = ClassLayouts.NONE;
        try {
            for (Object element :
                    Codec.standard().decode(Elements.format(), row.content()).all()) {
                layouts = layouts.with(ClassLayouts.parse(Base64.getDecoder().decode(String.valueOf(element))));
            }
        } catch (CrdtException | IllegalArgumentException damage) {
            throw new CorruptDataException(
                    "the data has a description of classes that is damaged, or was written by a newer version", damage);
        }
        return layouts;
    }
}
