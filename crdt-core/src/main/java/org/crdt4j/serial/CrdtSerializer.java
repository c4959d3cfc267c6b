// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Optional;

/**
 * The serializer of objects, states, deltas and operations for the application's Kryo 4 or 5. Kryo finds it by itself.
 *
 * <p>It writes them with the codec, within the default {@code Limits}. Kryo writes the values of the application's classes, so these
 * need no registration with a codec, unless an {@code OpReplica} checks them with its own, see {@code OpReplica.withoutCodec}.
 * An object that was read or copied has a replica ID of its own, the system clock and no observer.
 *
 * <p>A value must not refer back to the object that holds it. Writing such a cycle throws an {@code IllegalArgumentException}.
 *
 * <p>Kryo cannot read the collection that {@code value()} returns, so write the object or a copy such as a {@code HashSet}. For an object
 * beyond the default limits, store the bytes of a codec with higher ones.
 */
@SuppressWarnings("exports") // an application that uses this class requires Kryo itself
public final class CrdtSerializer extends Serializer<Object> {

    /** Creates a serializer. */
    public CrdtSerializer() {}

    /**
     * Registers the classes of this library, with ids from 16,000 to 16,255 that are the same in every release. A class that the application
     * has registered keeps its id and its serializer, so call this after your own registrations.
     */
    public static void register(Kryo kryo) {
        register(kryo, SerialForm.FIRST_KRYO_ID);
    }

    /**
     * Registers the classes of this library with other ids.
     *
     * @param firstId the first of 256 ids that the application leaves free
     * @throws IllegalArgumentException if another class has an id that is needed; nothing is registered then
     */
    public static void register(Kryo kryo, int firstId) {
        CrdtSerializer serializer = new CrdtSerializer();
        SerialForm.register(
                firstId, id -> Optional.ofNullable(kryo.getRegistration(id)).map(Registration::getType), (type, id) -> {
                    Registration existing = kryo.getClassResolver().getRegistration(type);
                    if (existing == null || existing.getId() < 0) { // Kryo gives a class that it has only met the id -1
                        kryo.register(type, existing == null ? serializer : existing.getSerializer(), id);
                    }
                });
    }

    /**
     * Creates a Kryo that reads and writes replica IDs, dots, times, versions, most operations and plain counters field by field, as any Kryo did with
     * crdt4j 0.5.0. Configure it as you did then. A counter that it reads or copies keeps its replica ID. An observer is neither written nor copied.
     */
    public static Kryo newKryoWithFieldFormat() {
        return new FieldFormatKryo();
    }

    @Override
    public void write(Kryo kryo, Output output, Object instance) {
        SerialForm form = SerialForm.of(instance);
        output.writeShort(SerialForm.KRYO_MARK);
        output.writeVarInt(form.message.length, true);
        output.writeVarInt(form.values.length, true);
        output.writeBytes(form.message);
        for (Object value : form.values) {
            kryo.writeClassAndObject(output, value);
        }
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        return SerialForm.read(
                type,
                input.readShort(),
                () -> input.readVarInt(true),
                input::readBytes,
                () -> kryo.readClassAndObject(input));
    }

    @Override
    public Object copy(Kryo kryo, Object original) {
        return SerialForm.copy(original, kryo::copy);
    }
}
