// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.util.DefaultInstantiatorStrategy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.Saved;
import org.objenesis.strategy.StdInstantiatorStrategy;

/** Runs on release 0.5.0. It stores instances with Kryo, and in a second process converts them as the page on upgrades says. */
final class OldKryoProgram {

    static final Codec CODEC = Codec.builder()
            .register(Product.class, 100, Product::getNumber, (Integer number) -> new Product(number))
            .build();

    /* With 0.5.0, Kryo could not restore the states of these types. */
    private static final String NEVER_RESTORED = ".*(grow-only-set|two-phase-set|confirmation-set|scores|document).*";

    record Stored(String name, Object instance, WireFormat<?> format) {

        @SuppressWarnings("unchecked")
        byte[] encode(Object read) {
            return CODEC.encode((WireFormat<Object>) format, read instanceof Crdt<?, ?> object ? object.state() : read);
        }
    }

    private OldKryoProgram() {}

    public static void main(String[] arguments) throws IOException {
        Kryo kryo = configured(new Kryo());
        Path folder = Path.of(arguments[1]);
        List<Stored> all = instances();
        for (int index = 0; index < all.size(); index++) {
            Stored stored = all.get(index);
            Path file = folder.resolve(index + ".kryo");
            System.out.println(stored.name);
            if (arguments[0].equals("write")) {
                Output out = new Output(256, -1);
                kryo.writeClassAndObject(out, stored.instance);
                Files.write(file, out.toBytes());
                Files.write(folder.resolve(index + ".original"), stored.encode(stored.instance));
            } else {
                Object read = kryo.readClassAndObject(new Input(Files.readAllBytes(file)));
                Files.write(folder.resolve(index + ".converted"), stored.encode(read));
            }
        }
    }

    static Kryo configured(Kryo kryo) {
        kryo.setRegistrationRequired(false);
        kryo.setReferences(true);
        kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
        return kryo;
    }

    static List<Stored> instances() {
        List<Stored> all = new ArrayList<>();
        PlainTypes.stateBasedOf050(PlainTypes::writeOrder).forEach(subject -> addStates(subject, all));
        PlainTypes.operationBasedOf050().forEach(subject -> addOperations(subject, all));
        return all;
    }

    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void addStates(
            PlainTypes.ByStates<T, D, C> subject, List<Stored> all) {
        String name = subject.type().name();
        if (name.matches(NEVER_RESTORED)) {
            return;
        }
        WireFormat<D> format = subject.type().format();
        T object = subject.type().create(PlainTypes.context(1));
        subject.change(object, new Random(1)).forEach(delta -> all.add(new Stored("delta " + name, delta, format)));
        all.add(new Stored("state " + name, object.state(), format));
        if (!(object instanceof CausalCrdt<?, ?>)) { // Kryo could not restore the context of such an object
            all.add(new Stored("object " + name, object, format));
        }
    }

    private static <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> void addOperations(
            PlainTypes.ByOperations<T, O, S> subject, List<Stored> all) {
        var type = subject.type();
        var replica = new OpReplica<T, O>(type.create(), ReplicaId.of(1), PlainTypes.clock());
        for (var change : subject.changes()) {
            Tagged<O> tagged = replica.update(object -> change.apply(object, 3));
            all.add(new Stored(
                    "operation " + type.name() + " "
                            + tagged.operation().getClass().getSimpleName(),
                    tagged,
                    Tagged.format(type.format())));
        }
        replica.update(object -> subject.changes().get(0).apply(object, 4));
        all.add(new Stored("saved", replica.save(), Saved.format(type.format())));
        all.add(new Stored("version", replica.delivered(), WireFormat.versionVector()));
        if (!type.name().matches(NEVER_RESTORED)) {
            all.add(new Stored("state " + type.name(), replica.object().state(), type.stateFormat()));
        }
    }
}
