// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.document.Document;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MaxRegister;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.types.BuiltinTypes;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every built-in type outside of a replica. */
@Tag("laws")
class PlainLawsTest {

    private static final String TYPES = "org.crdt4j.forms.PlainTypes#stateBased";
    private static final Codec CODEC = Codec.builder()
            .register(Product.class, 100, Product::getNumber, (Integer number) -> new Product(number))
            .build();

    private final Random random = new Random(1);

    @Test
    void everyBuiltInType_isTried() {
        Set<String> tried = new HashSet<>();
        PlainTypes.stateBased().forEach(each -> tried.add(each.type().name()));
        PlainTypes.operationBased().forEach(each -> tried.add(each.type().name()));
        BuiltinTypes.all()
                .forEach(type -> assertTrue(
                        tried.contains(type.name()),
                        () -> type.name() + " needs its changes in PlainTypes.stateBased()"));
        BuiltinTypes.operationBased()
                .forEach(type -> assertTrue(
                        tried.contains(type.name()),
                        () -> type.name() + " needs its changes in PlainTypes.operationBased()"));
    }

    @ParameterizedTest
    @MethodSource(TYPES)
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void copies_areIndependent_andMergeAllChanges(
            ByStates<T, D, C> subject) {
        T original = subject.type().create(PlainTypes.context(1));
        T byDeltas = original.fork();
        subject.change(original, random).forEach(byDeltas::join);
        byte[] saved = CODEC.save(original);
        T forked = original.fork();
        T loaded = CODEC.load(original.crdtType(), saved);
        assertArrayEquals(saved, CODEC.save(forked.merge(loaded).merge(forked)), "reading and merging add no identity");

        int replicaIds = original.replicaIdCount();
        subject.change(forked, random).forEach(byDeltas::join);
        subject.change(loaded, random).forEach(byDeltas::join);
        assertArrayEquals(saved, CODEC.save(original));
        subject.change(original, random).forEach(byDeltas::join);
        assertSame(original, original.merge(forked));
        CODEC.mergeInto(original, CODEC.saveSince(loaded, original.version()));
        original.checkInvariants();
        assertEquals(byDeltas.value(), original.value());
        assertEquals(3 * replicaIds, original.replicaIdCount());
    }

    @ParameterizedTest
    @MethodSource(TYPES)
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void namedIdentity_continuesWhereItWasSaved(
            ByStates<T, D, C> subject) {
        T object = subject.type().create(PlainTypes.context(1));
        T peer = object.fork();
        for (int request = 0; request < 5; request++) {
            object = CODEC.load(subject.type(), CODEC.save(object), ReplicaId.of(1));
            subject.change(object, random);
            assertEquals(object.value(), peer.merge(object).value());
        }
        assertTrue(object.replicaIdCount() <= 1);
    }

    @ParameterizedTest
    @MethodSource(TYPES)
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void cutBytes_areRefused_andChangeNothing(
            ByStates<T, D, C> subject) {
        T object = subject.type().create(PlainTypes.context(1));
        T target = object.fork();
        subject.change(object, random);
        byte[] saved = CODEC.save(object);
        for (int length = 0; length < saved.length; length++) {
            byte[] cut = Arrays.copyOf(saved, length);
            assertThrows(CorruptDataException.class, () -> CODEC.mergeInto(target, cut));
        }
        assertTrue(target.state().isBottom());
    }

    @ParameterizedTest
    @MethodSource(TYPES)
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void objectsOfOneContext_keepTheirContent(
            ByStates<T, D, C> subject) {
        ReplicaContext dublin = PlainTypes.context(1);
        ReplicaContext madrid = PlainTypes.context(2);
        List<T> here = List.of(subject.type().create(dublin), subject.type().create(dublin));
        List<T> there = List.of(subject.type().create(madrid), subject.type().create(madrid));
        for (int step = 0; step < 6; step++) {
            T object = here.get(step % 2);
            T peer = there.get(step % 2);
            subject.change(object, random);
            Object value = object.value();
            peer.join(object.deltaSince(peer.version()));
            assertEquals(value, peer.value());
            assertEquals(value, object.merge(peer).value());
            assertEquals(value, subject.type().create(dublin).merge(object).value());
            object.checkInvariants();
        }
    }

    @Test
    void jackson_writesTheValueOfEveryObject() throws IOException {
        ObjectMapper json = new ObjectMapper();
        for (Sample sample : Sample.all(1)) {
            if (sample.instance() instanceof SerializableObject object) {
                String written = json.writeValueAsString(object);
                assertEquals(json.writeValueAsString(object.jsonValue()), written, sample.name());
            }
        }
        var names = ObservedRemoveMap.create(String.class, LastWriterWinsRegister.<String>type());
        names.update("first", name -> name.assign("Ann"));
        var cart = new AddWinsSet<String>();
        cart.add("tea");
        var document = new Document();
        document.at("visits").increment(2);
        assertEquals(
                "[{'first':'Ann'},['tea'],{'visits':2},0,null]",
                json.writeValueAsString(List.of(
                                names, cart, document, OpPnCounter.type().create(), new MaxRegister<Long>()))
                        .replace('"', '\''));
    }

    @ParameterizedTest
    @MethodSource(TYPES)
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void objectOfAReplica_isNeitherMergedNorCopied(
            ByStates<T, D, C> subject) {
        T guest = subject.type().create(PlainTypes.context(1));
        subject.change(guest, random);
        var builder = Replica.builder("dublin").codec(CODEC);
        if (BuiltinTypes.find(subject.type().name()).isEmpty()) {
            builder.type(subject.type());
        }
        try (Replica replica = builder.open()) {
            var handle = replica.object("owned", subject.type());
            assertThrows(IllegalStateException.class, () -> handle.update(owned -> owned.merge(guest)));
            assertThrows(IllegalStateException.class, () -> handle.read(owned -> owned.fork()));
            handle.update(owned -> subject.changes().get(0).accept(owned, 3));
            handle.update(owned -> assertRefused(owned, guest));
            assertThrows(IllegalStateException.class, () -> handle.read(owned -> CODEC.save(owned)));
        }
    }

    @Test
    void nestedObject_isNeitherMergedNorCopied() {
        var guest = new Text();
        guest.append("milk");
        var notes = ObservedRemoveMap.create(String.class, Text.type());
        notes.update("ann", note -> note.append("tea"));
        var before = notes.fork();
        assertThrows(IllegalStateException.class, () -> notes.update("bob", note -> note.merge(guest)));
        assertThrows(IllegalStateException.class, () -> notes.read("ann", Text::fork));
        assertEquals(before, notes);
        notes.update("ann", note -> assertRefused(note, guest));
        new Document().at("note").updateText(note -> assertRefused(note, guest));
    }

    private static <T extends Crdt<?, ?> & Mergeable<T>> void assertRefused(T part, T guest) {
        List<Object> before = List.of(part.state(), guest.state());
        List<Executable> calls = List.of(
                () -> part.merge(guest),
                () -> guest.merge(part),
                () -> part.fork(),
                () -> part.fork(ReplicaId.of(9)),
                () -> CODEC.mergeInto(part, CODEC.save(guest)),
                () -> CODEC.save(part),
                () -> CODEC.saveSince(part, guest.version()),
                () -> Host.named("java").write().apply(part));
        calls.forEach(call -> assertThrows(IllegalStateException.class, call));
        assertEquals(before, List.of(part.state(), guest.state()));
    }

    @Test
    void objectsOfOneContext_staySmall_whenTheyWriteInTurn() {
        ReplicaContext context = PlainTypes.context(1);
        List<AddWinsSet<String>> sets = List.of(new AddWinsSet<>(context), new AddWinsSet<>(context));
        var peer = new AddWinsSet<String>();
        for (int turn = 0; turn < 20_000; turn++) {
            peer.join(sets.get(0).add("tea"));
            sets.get(1).add("salt");
        }
        assertEquals(sets.get(0), peer);
        sets.forEach(set -> assertTrue(CODEC.save(set).length < 120));
    }

    @Test
    void copiesOfOneContext_loseNothing_whenTheyWriteAndMergeAtRandom() {
        ReplicaContext context = PlainTypes.context(1);
        List<Text> texts = List.of(new Text(context), new Text(context), new Text(context));
        int written = 0;
        for (int step = 0; step < 1_000; step++) {
            Text text = texts.get(random.nextInt(3));
            int length = 1 + random.nextInt(5);
            text.append("x".repeat(length));
            written += length;
            if (random.nextInt(20) == 0) {
                text.merge(texts.get(random.nextInt(3)));
            }
        }
        assertEquals(written, texts.stream().reduce(new Text(), Text::merge).length());
    }
}
