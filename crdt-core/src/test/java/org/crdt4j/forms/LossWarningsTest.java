// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.RunningTotals;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.document.LoggedAdvice;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The warnings about rows that have lost commits, and about operations that wait for a lost one. */
class LossWarningsTest {

    private static final Codec CODEC = Codec.builder()
            .register(Product.class, 100, Product::getNumber, (Integer number) -> new Product(number))
            .build();

    static List<ByStates<?, ?, ?>> withIdentities() {
        return PlainTypes.stateBased().stream()
                .filter(each -> each.type() instanceof CausalType<?, ?, ?>
                        || each.type().bottom() instanceof RunningTotals<?>)
                .toList();
    }

    private static List<String> warningsOfMerge(Column<?> column, byte[] row, byte[] complete) {
        return LoggedAdvice.during(
                Column.class,
                () -> assertEquals(
                        column.read(complete).state(),
                        column.read(column.merge(row, complete)).state()));
    }

    @ParameterizedTest
    @MethodSource("withIdentities")
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void lostCommit_isLoggedOnceAndMerged(
            ByStates<T, D, C> subject) {
        Random random = new Random(1);
        String place = "failed over";
        Column<T> eu = CODEC.column(subject.type(), place);
        Column<T> us = CODEC.column(subject.type(), "us");
        byte[] backup = eu.update(null, it -> subject.change(it, random));
        byte[] latest = eu.update(backup, it -> subject.change(it, random));
        byte[] inUs = us.update(us.merge(null, latest), it -> subject.change(it, random));

        assertEquals(List.of(), warningsOfMerge(eu, latest, inUs));
        assertEquals(List.of(), warningsOfMerge(eu, backup, latest));
        assertEquals(List.of(), warningsOfMerge(CODEC.column(subject.type(), "renamed"), backup, inUs));
        List<String> warnings = warningsOfMerge(eu, backup, inUs);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains(place), warnings::toString);
        assertEquals(List.of(), warningsOfMerge(CODEC.column(subject.type(), place), backup, inUs));
    }

    @Test
    void rightsThatAnotherPlaceHasReclaimed_areNoLostCommit() {
        var eu = CODEC.column(BoundedCounter.type(), "cut off");
        var us = CODEC.column(BoundedCounter.type(), "us");
        byte[] here = eu.update(null, stock -> stock.increment(5));
        byte[] there = us.update(here, stock -> {});
        byte[] reclaimed = us.update(
                there,
                stock -> stock.reclaim(
                        eu.identityOf(here).orElseThrow(), us.identityOf(there).orElseThrow()));
        assertEquals(List.of(), warningsOfMerge(eu, here, reclaimed));
    }

    @Test
    void thousandsOfWaitingOperations_areLoggedOnceAndKept() {
        var sender = new OpReplica<>(OpPnCounter.type());
        var receiver = new OpReplica<>(OpPnCounter.type());
        var lost = sender.update(OpPnCounter::increment);
        Runnable sendThousand = () -> {
            for (int sent = 0; sent < 1_000; sent++) {
                receiver.receive(sender.update(OpPnCounter::increment));
            }
        };
        for (int lines : List.of(0, 1, 0)) {
            assertEquals(
                    lines, LoggedAdvice.during(OpReplica.class, sendThousand).size());
        }
        receiver.receive(lost);
        assertEquals(3_001, receiver.object().value());
    }
}
