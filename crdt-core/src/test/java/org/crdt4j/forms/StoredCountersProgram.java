// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.SerializerFactory.CompatibleFieldSerializerFactory;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CompatibleFieldSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import com.esotericsoftware.kryo.util.DefaultInstantiatorStrategy;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.Tally;
import org.crdt4j.internal.LiveMaxima;
import org.crdt4j.internal.Maxima;
import org.crdt4j.serial.CrdtSerializer;
import org.objenesis.strategy.StdInstantiatorStrategy;

/** Runs on the last release and on today's classes. */
public final class StoredCountersProgram implements StoredCounters {

    @Override
    public byte[] write(String settings) {
        PnCounter alone = new PnCounter(new ReplicaId(1, 2));
        PnCounter merged = new PnCounter(ReplicaId.of(3));
        GrowOnlyCounter growing = new GrowOnlyCounter(ReplicaId.of(4));
        GrowOnlyCounter both = new GrowOnlyCounter(ReplicaId.of(5));
        PnCounter.Tallies up = alone.increment(1L << 40);
        List<Object> all = new ArrayList<>(List.of(alone, merged, growing, both, new PnCounter(ReplicaId.of(6)), up));
        all.addAll(
                List.of(alone.decrement(7), alone.state(), merged.state(), merged.decrement(2), growing.increment()));
        merged.merge(alone);
        both.merge(growing).increment(9);
        all.addAll(List.of(merged.state(), both.state(), alone, up));
        Output out = new Output(256, -1);
        kryo(settings).writeObject(out, all);
        return out.toBytes();
    }

    @Override
    public String read(String settings, byte[] bytes) {
        List<?> all = kryo(settings).readObject(new Input(bytes), ArrayList.class);
        StringBuilder text = new StringBuilder();
        for (Object read : all) {
            text.append(read).append(read == all.get(0) ? " is the first" : "");
            if (read instanceof PnCounter counter) {
                text.append(counter.increment()).append(counter.decrement()).append(counter.state());
            } else if (read instanceof GrowOnlyCounter counter) {
                text.append(counter.increment()).append(counter.state());
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static Kryo kryo(String settings) {
        Kryo kryo = CrdtSerializer.newKryoWithFieldFormat();
        kryo.setRegistrationRequired(settings.equals("registered"));
        kryo.setReferences(!settings.equals("no references"));
        kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
        switch (settings) {
            case "registered" -> register(kryo);
            case "extended names" -> {
                CompatibleFieldSerializerFactory factory = new CompatibleFieldSerializerFactory();
                factory.getConfig().setExtendedFieldNames(true);
                kryo.setDefaultSerializer(factory);
            }
            case "given serializers" -> {
                kryo.register(PnCounter.class, new FieldSerializer<>(kryo, PnCounter.class));
                kryo.register(
                        PnCounter.Tallies.class, new CompatibleFieldSerializer<>(kryo, PnCounter.Tallies.class), 50);
                kryo.addDefaultSerializer(GrowOnlyCounter.class, CompatibleFieldSerializer.class);
            }
            default -> {}
        }
        return kryo;
    }

    private static void register(Kryo kryo) {
        List.of(ArrayList.class, long[].class, int[].class, ReplicaId.class, Maxima.class, LiveMaxima.class)
                .forEach(kryo::register);
        List.of(PnCounter.class, PnCounter.Tallies.class, GrowOnlyCounter.class, Tally.class)
                .forEach(kryo::register);
        try {
            kryo.register(Class.forName("org.crdt4j.counter.OwnCounts"));
            kryo.register(Class.forName("org.crdt4j.crdt.DotlessCrdt$Collector"));
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
