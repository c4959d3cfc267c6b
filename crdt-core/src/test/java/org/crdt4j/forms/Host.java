// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;

/** A serializer of the application. */
record Host(Function<Object, byte[]> write, Function<byte[], Object> read, UnaryOperator<Object> copy) {

    private static final List<Class<?>> OF_APPLICATION = List.of(Product.class, PlainTypes.Seen.class, ArrayList.class);

    static Host named(String name, Class<?>... further) {
        boolean isStrict = name.endsWith("registered");
        if (name.equals("java")) {
            return new Host(Host::serialize, Host::deserialize, instance -> deserialize(serialize(instance)));
        }
        return name.startsWith("kryo") ? kryo(isStrict, further) : versioned(isStrict, further);
    }

    static Host kryo(boolean isStrict, Class<?>... further) {
        var kryo = new Kryo();
        kryo.setRegistrationRequired(isStrict);
        kryo.setReferences(!isStrict);
        if (isStrict) {
            CrdtSerializer.register(kryo);
            OF_APPLICATION.forEach(kryo::register);
            List.of(further).forEach(kryo::register);
        }
        return new Host(
                instance -> {
                    var out = new Output(256, -1);
                    kryo.writeClassAndObject(out, instance);
                    return out.toBytes();
                },
                bytes -> kryo.readClassAndObject(new Input(bytes)),
                kryo::copy);
    }

    static Host versioned(boolean isStrict, Class<?>... further) {
        var kryo = new com.esotericsoftware.kryo.kryo5.Kryo();
        kryo.setRegistrationRequired(isStrict);
        kryo.setReferences(!isStrict);
        if (isStrict) {
            VersionedCrdtSerializer.register(kryo);
            OF_APPLICATION.forEach(kryo::register);
            List.of(further).forEach(kryo::register);
        }
        return new Host(
                instance -> {
                    var out = new com.esotericsoftware.kryo.kryo5.io.Output(256, -1);
                    kryo.writeClassAndObject(out, instance);
                    return out.toBytes();
                },
                bytes -> kryo.readClassAndObject(new com.esotericsoftware.kryo.kryo5.io.Input(bytes)),
                kryo::copy);
    }

    private static byte[] serialize(Object instance) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(instance);
        } catch (IOException failure) {
            throw new IllegalStateException(failure);
        }
        return bytes.toByteArray();
    }

    private static Object deserialize(byte[] bytes) {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return in.readObject();
        } catch (IOException | ClassNotFoundException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
