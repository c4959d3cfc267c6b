// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.forms.PlainTypes.ByOperations;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.op.CausalDelivery;
import org.crdt4j.op.OpReplica;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads the saved plain objects and the snapshots of an {@link OpReplica} that {@link #main} printed with the jars of 0.6.0. Never change that
 * file. If this test fails, users lose data.
 */
final class SavedObjectsTest {
    private static final Codec CODEC =
            Codec.builder().register(Product.class, 100).build();
    private static final Map<String, Stored> CASES = cases();

    /** The bytes that the running classes write, and the check of those that a release wrote for the same changes. */
    private record Stored(Supplier<byte[]> bytes, Consumer<byte[]> check) {}

    public static void main(String[] arguments) {
        CASES.forEach((name, stored) -> System.out.println(
                name + "\t" + Base64.getEncoder().encodeToString(stored.bytes().get())));
    }

    static List<String[]> recorded() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/serial-forms/0.6.0/saved.txt")).stream()
                .map(line -> line.split("\t"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recorded")
    void storedByTheRelease_hasItsValue_andCanBeChanged(String name, String bytes) {
        CASES.get(name).check().accept(Base64.getDecoder().decode(bytes));
    }

    private static Map<String, Stored> cases() {
        Map<String, Stored> cases = new TreeMap<>();
        PlainTypes.stateBased()
                .forEach(subject -> cases.put("saved " + subject.type().name(), saved(subject)));
        PlainTypes.operationBased()
                .forEach(subject -> cases.put("snapshot " + subject.type().name(), snapshot(subject)));
        return cases;
    }

    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> Stored saved(
            ByStates<T, D, C> subject) {
        Random random = new Random(1);
        T object = subject.type().create(PlainTypes.context(1));
        T peer = subject.type().create(PlainTypes.context(2));
        subject.change(object, random);
        subject.change(peer, random);
        object.merge(peer);
        return new Stored(() -> CODEC.save(object), bytes -> {
            T loaded = CODEC.load(subject.type(), bytes);
            assertEquals(object.value(), Sample.storedValue(loaded));
            assertEquals(loaded, CODEC.load(subject.type(), CODEC.save(loaded)));
            subject.change(loaded, random);
            loaded.checkInvariants();
            assertEquals(
                    loaded.value(),
                    CODEC.load(subject.type(), bytes).merge(loaded).value());
        });
    }

    /** The snapshot also has an operation that waits for its predecessor. */
    private static <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> Stored snapshot(ByOperations<T, O, S> subject) {
        var author = new OpReplica<>(subject.type(), CODEC, new CausalDelivery<O>(ReplicaId.of(1), PlainTypes.clock()));
        var reader = new OpReplica<>(subject.type(), CODEC, new CausalDelivery<O>(ReplicaId.of(2), PlainTypes.clock()));
        var first = subject.changes().get(0);
        reader.receive(author.update(it -> first.apply(it, 1)));
        subject.changes().forEach(change -> reader.receive(author.update(it -> change.apply(it, 2))));
        byte[] late = author.encode(author.update(it -> first.apply(it, 3)));
        reader.receive(author.update(it -> first.apply(it, 4)));
        return new Stored(reader::snapshot, bytes -> {
            OpReplica<T, O> restored = OpReplica.restore(
                    subject.type(), CODEC, bytes, new CausalDelivery<O>(ReplicaId.of(3), PlainTypes.clock()));
            assertEquals(reader.object().value(), restored.object().value());
            restored.receiveEncoded(late);
            assertEquals(author.object().value(), restored.object().value());
            assertTrue(author.receive(restored.update(it -> first.apply(it, 5))));
            assertEquals(author.object().value(), restored.object().value());
        });
    }
}
