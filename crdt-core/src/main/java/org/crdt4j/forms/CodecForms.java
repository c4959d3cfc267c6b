// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.SerialForms;

/** The provider of {@link SerialForms}. A form is a message of the standard codec that has one value. */
public final class CodecForms implements SerialForms {

    /** Creates the provider. */
    public CodecForms() {}

    @Override
    public SerialForm write(Object instance) {
        if (FormTable.numberOf(instance) < 0) {
            throw FormTable.notBuiltIn(
                    "the object that contains this " + instance.getClass().getSimpleName());
        }
        List<Object> values = new ArrayList<>();
        byte[] message = Codec.standard().encode(new Whole(values), instance);
        if (!values.isEmpty()) {
            Cycles.check(instance, values);
        }
        return new SerialForm(message, values.toArray());
    }

    /** Returns the values that the form of an instance leaves to the application's serializer. */
    static List<Object> valuesOf(Object instance) {
        List<Object> values = new ArrayList<>();
        byte[] unused = Codec.standard().encode(new Whole(values), instance);
        return values;
    }

    @Override
    public Object read(byte[] message, Object[] values) {
        return Codec.standard().decode(new Whole(Arrays.asList(values)), message);
    }

    @Override
    public List<Class<?>> classes() {
        return FormTable.classes();
    }

    @Override
    public int maxMessageBytes() {
        return Codec.standard().limits().maxMessageBytes();
    }

    private record Whole(List<Object> values) implements WireFormat<Object> {

        @Override
        public void write(Object instance, WireOutput out) {
            new FormWriter(out, values).writeValue(instance);
        }

        @Override
        public Object read(WireInput in) {
            Iterator<Object> rest = values.iterator();
            Object instance = new FormReader(in, rest).readValue();
            if (rest.hasNext()) {
                throw WireInput.corrupt("a serial form has more values than its message uses");
            }
            return instance;
        }
    }
}
