// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.flag.DisableWinsFlag;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Merges of objects that have written under one identity. */
class ClashTest {

    private static final ReplicaId DATABASE = ReplicaId.of(1);
    private static final Codec CODEC = Codec.builder()
            .register(Product.class, 100, Product::getNumber, (Integer number) -> new Product(number))
            .build();

    private final Random random = new Random(1);

    static final class Cached {
        int number;
        transient String text;
    }

    private static <T extends Crdt<?, ?> & Mergeable<T>> void assertRefused(T one, T other) {
        byte[] mine = CODEC.save(one);
        byte[] theirs = CODEC.save(other);
        Column<T> column = CODEC.column(one.crdtType(), "eu");
        assertThrows(DuplicateReplicaException.class, () -> one.merge(other));
        assertThrows(DuplicateReplicaException.class, () -> other.merge(one));
        assertThrows(DuplicateReplicaException.class, () -> CODEC.mergeInto(one, theirs));
        assertThrows(DuplicateReplicaException.class, () -> one.merge(CODEC.load(one.crdtType(), theirs)));
        assertThrows(DuplicateReplicaException.class, () -> one.fork().merge(other));
        assertThrows(DuplicateReplicaException.class, () -> column.merge(mine, theirs));
        assertThrows(
                DuplicateReplicaException.class,
                () -> column.merge(column.update(mine, it -> {}), column.merge(null, theirs)));
        assertArrayEquals(mine, CODEC.save(one));
        assertArrayEquals(theirs, CODEC.save(other));
    }

    /* The changes of the others do not depend on their number. */
    static List<ByStates<?, ?, ?>> withContents() {
        return PlainTypes.stateBased().stream()
                .filter(each -> each.type() instanceof CausalType<?, ?, ?>
                        && !each.type().name().matches(".*(flag|text)"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("withContents")
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void differentChanges_areRefused(
            ByStates<T, D, C> subject) {
        T one = subject.type().create(PlainTypes.context(1));
        T other = subject.type().create(PlainTypes.context(1));
        subject.changes().get(0).accept(one, 1);
        subject.changes().get(0).accept(other, 7 + (subject.type().name().endsWith("(text)") ? 1 : 0));
        assertFalse(
                Arrays.equals(CODEC.save(one), CODEC.save(other)),
                () -> "the first change of " + subject.type().name()
                        + " in PlainTypes.stateBased() has to depend on its number."
                        + " If it cannot, add the name to the exceptions in ClashTest.withContents()");
        assertRefused(one, other);
    }

    @Test
    void textsAndFlags_areRefused() {
        var text = new Text(DATABASE);
        text.append("good ");
        Text other = text.fork(DATABASE);
        text.append("morning");
        other.append("move");
        other.delete(1, 2);
        assertRefused(text, other);

        var on = new DisableWinsFlag(DATABASE);
        var off = new DisableWinsFlag(DATABASE);
        on.enable();
        off.disable();
        assertRefused(on, off);
    }

    @Test
    void rowThatWasDuplicatedWithoutCopy_isRefused() {
        var carts = CODEC.column(AddWinsSet.<String>type(), "eu");
        byte[] row = carts.update(null, cart -> cart.add("tea"));
        byte[] one = carts.update(row, cart -> cart.add("milk"));
        byte[] other = carts.update(row, cart -> cart.add("salt"));
        assertThrows(DuplicateReplicaException.class, () -> carts.merge(one, other));
        assertArrayEquals(one, carts.merge(one, row));
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.forms.PlainTypes#stateBased")
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void olderCopies_areMerged(ByStates<T, D, C> subject) {
        T object = CODEC.create(subject.type()).fork(DATABASE);
        T peer = object.fork();
        List<byte[]> older = new ArrayList<>();
        for (int step = 0; step < 8; step++) {
            subject.change(object, random);
            if (step % 3 == 2) {
                subject.change(peer.merge(object), random);
                object.merge(peer).compact(object.version());
            }
            older.add(CODEC.save(object));
            Object value = object.value();
            for (byte[] saved : older) {
                T copy = CODEC.load(subject.type(), saved, DATABASE);
                assertEquals(value, object.merge(copy).value());
                assertEquals(value, copy.merge(object).value());
            }
        }
    }

    @Test
    void valuesThatDoNotEqualTheirCopies_areNoClash() {
        Codec codec = Codec.builder().register(Cached.class, 100).build();
        var map = new LastWriterWinsMap<String, Object>(DATABASE);
        map.put("bytes", new byte[] {1});
        map.put("cached", List.of(Optional.of(new Cached())));
        assertFalse(codec.mergeInto(map, codec.save(map)));
    }
}
