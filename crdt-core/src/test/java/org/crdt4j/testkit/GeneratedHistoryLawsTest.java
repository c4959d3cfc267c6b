// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMapLawsTest;
import org.crdt4j.counter.GrowOnlyCounterLawsTest;
import org.crdt4j.counter.PnCounterLawsTest;
import org.crdt4j.counter.ResettableCounterLawsTest;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.map.ExpiringMapLawsTest;
import org.crdt4j.map.LastWriterWinsMapLawsTest;
import org.crdt4j.map.MultiMapLawsTest;
import org.crdt4j.map.ObservedRemoveMapLawsTest;
import org.crdt4j.map.ObservedRemoveMapSubject;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpAddWinsSetLawsTest;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpGrowOnlySetLawsTest;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsMapLawsTest;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpLastWriterWinsRegisterLawsTest;
import org.crdt4j.op.OpMaxRegister;
import org.crdt4j.op.OpMinRegister;
import org.crdt4j.op.OpMultiValueRegister;
import org.crdt4j.op.OpMultiValueRegisterLawsTest;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpRemoveWinsSetLawsTest;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.op.OpTwoPhaseSetLawsTest;
import org.crdt4j.register.LastWriterWinsRegisterLawsTest;
import org.crdt4j.register.MaxRegisterLawsTest;
import org.crdt4j.register.MinRegisterLawsTest;
import org.crdt4j.register.MultiValueRegisterLawsTest;
import org.crdt4j.set.AddWinsSetLawsTest;
import org.crdt4j.set.GrowOnlySetLawsTest;
import org.crdt4j.set.LastWriterWinsSetLawsTest;
import org.crdt4j.set.RemoveWinsSetLawsTest;
import org.crdt4j.set.TwoPhaseSetLawsTest;
import org.crdt4j.testkit.CopiesModel.Edit;
import org.crdt4j.testkit.CopyAction.Verb;

/**
 * Counters, sets, maps and registers have their specified values after any list of changes, forks, merges, saves and loads. jqwik generates
 * these lists, and shrinks one that fails.
 */
@PropertyDefaults(edgeCases = EdgeCasesMode.NONE)
@Tag("laws")
final class GeneratedHistoryLawsTest {
    @Provide
    Arbitrary<List<CopyAction>> histories() {
        return CopyAction.histories();
    }

    @Property
    void growOnlyCounter(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                GrowOnlyCounterLawsTest.subject(),
                null,
                edit -> (long) edit.number(),
                new OperationCopies<>(OpGrowOnlyCounter.type(), OpGrowOnlyCounter::increment));
    }

    @Property
    void pnCounter(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                PnCounterLawsTest.subject(),
                null,
                edit -> signed(edit),
                new OperationCopies<>(OpPnCounter.type(), OpPnCounter::increment));
    }

    @Property
    void resettableCounter(@ForAll("histories") List<CopyAction> history) {
        check(history, ResettableCounterLawsTest.subject(), null, edit -> count(edit));
    }

    @Property
    void counterMap(@ForAll("histories") List<CopyAction> history) {
        check(
                history,
                CounterMapLawsTest.subject(),
                "k",
                edit -> edit.verb() == Verb.CLEAR
                        ? CounterMapLawsTest.Op.CLEAR
                        : new CounterMapLawsTest.Op(edit.element(), count(edit)));
    }

    @Property
    void addWinsSet(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                AddWinsSetLawsTest.subject(),
                "a",
                edit -> addOrRemove(edit),
                new OperationCopies<>(OpAddWinsSet.<String>type(), OpAddWinsSetLawsTest::prepare));
    }

    @Property
    void removeWinsSet(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                RemoveWinsSetLawsTest.subject(),
                "a",
                edit -> edit.verb() == Verb.CLEAR
                        ? RemoveWinsSetLawsTest.Op.CLEAR
                        : new RemoveWinsSetLawsTest.Op(
                                edit.byVerb(
                                        RemoveWinsSetLawsTest.Kind.ADD,
                                        RemoveWinsSetLawsTest.Kind.REMOVE,
                                        RemoveWinsSetLawsTest.Kind.CLEAR),
                                List.of(edit.element())),
                new OperationCopies<>(OpRemoveWinsSet.<String>type(), OpRemoveWinsSetLawsTest::prepare));
    }

    @Property
    void growOnlySet(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                GrowOnlySetLawsTest.subject(),
                "a",
                edit -> edit.verb() == Verb.CLEAR ? null : new GrowOnlySetLawsTest.Op(List.of(edit.element())),
                new OperationCopies<>(OpGrowOnlySet.<String>type(), OpGrowOnlySetLawsTest::prepare));
    }

    @Property
    void twoPhaseSet(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                TwoPhaseSetLawsTest.subject(),
                "a",
                edit -> new TwoPhaseSetLawsTest.Op(
                        edit.byVerb(
                                TwoPhaseSetLawsTest.Kind.ADD,
                                TwoPhaseSetLawsTest.Kind.REMOVE,
                                TwoPhaseSetLawsTest.Kind.CLEAR),
                        edit.element(),
                        ""),
                new OperationCopies<>(OpTwoPhaseSet.<String>type(), OpTwoPhaseSetLawsTest::prepare));
    }

    @Property
    void lastWriterWinsSet(@ForAll("histories") List<CopyAction> history) {
        check(
                history,
                LastWriterWinsSetLawsTest.subject(false),
                "a",
                edit -> new LastWriterWinsSetLawsTest.Op(
                        edit.byVerb(
                                LastWriterWinsSetLawsTest.Kind.ADD,
                                LastWriterWinsSetLawsTest.Kind.REMOVE,
                                LastWriterWinsSetLawsTest.Kind.CLEAR),
                        edit.element(),
                        Optional.empty()));
    }

    @Property
    void lastWriterWinsMap(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                LastWriterWinsMapLawsTest.subject(false),
                "a",
                edit -> new LastWriterWinsMapLawsTest.Op(
                        edit.byVerb(
                                LastWriterWinsMapLawsTest.Kind.PUT,
                                LastWriterWinsMapLawsTest.Kind.REMOVE,
                                LastWriterWinsMapLawsTest.Kind.CLEAR),
                        edit.element(),
                        edit.text(),
                        Optional.empty()),
                new OperationCopies<>(
                        OpLastWriterWinsMap.<String, String>type(), OpLastWriterWinsMapLawsTest::prepare));
    }

    @Property
    void multiMap(@ForAll("histories") List<CopyAction> history) {
        check(
                history,
                MultiMapLawsTest.subject(),
                "k",
                edit -> new MultiMapLawsTest.Op(
                        edit.byVerb(
                                MultiMapLawsTest.Kind.PUT,
                                edit.number() < 10 ? MultiMapLawsTest.Kind.REMOVE_KEY : MultiMapLawsTest.Kind.REMOVE,
                                MultiMapLawsTest.Kind.CLEAR),
                        edit.element(),
                        member(edit)));
    }

    @Property
    void expiringMap(@ForAll("histories") List<CopyAction> history) {
        check(
                history,
                ExpiringMapLawsTest.subject(),
                "a",
                edit -> new ExpiringMapLawsTest.Op(
                        edit.byVerb(
                                ExpiringMapLawsTest.Kind.PUT,
                                ExpiringMapLawsTest.Kind.REMOVE,
                                ExpiringMapLawsTest.Kind.REMOVE_EXPIRED),
                        edit.element(),
                        edit.text()));
    }

    @Property
    void lastWriterWinsRegister(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                LastWriterWinsRegisterLawsTest.subject(),
                null,
                edit -> new LastWriterWinsRegisterLawsTest.Op(
                        edit.verb() == Verb.CLEAR ? Optional.empty() : Optional.of(edit.text()), Optional.empty()),
                new OperationCopies<>(
                        OpLastWriterWinsRegister.<String>type(), OpLastWriterWinsRegisterLawsTest::prepare));
    }

    @Property
    void multiValueRegister(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                MultiValueRegisterLawsTest.subject(),
                null,
                edit -> new MultiValueRegisterLawsTest.Op(
                        edit.verb() == Verb.CLEAR ? Optional.empty() : Optional.of(edit.text())),
                new OperationCopies<>(OpMultiValueRegister.<String>type(), OpMultiValueRegisterLawsTest::prepare));
    }

    @Property
    void maxRegister(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                MaxRegisterLawsTest.subject(),
                null,
                edit -> edit.number(),
                new OperationCopies<>(OpMaxRegister.<Integer>type(), OpMaxRegister::assign));
    }

    @Property
    void minRegister(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                MinRegisterLawsTest.subject(),
                null,
                edit -> edit.number(),
                new OperationCopies<>(OpMinRegister.<Integer>type(), OpMinRegister::assign));
    }

    @Property
    void counterMapWithoutRemovals(@ForAll("histories") List<CopyAction> history) {
        checkBothForms(
                history,
                CounterMapLawsTest.subject(),
                "k",
                edit -> edit.verb() == Verb.CLEAR
                        ? null
                        : new CounterMapLawsTest.Op(
                                edit.element(), new ResettableCounterLawsTest.Op(signed(edit), false)),
                new OperationCopies<>(
                        OpCounterMap.<String>type(),
                        (map, op) -> map.increment(op.key(), op.inside().amount())));
    }

    /** Each change adds stock and sells a part of it, so it has the rights that it needs under any identity. */
    @Property
    void boundedCounter(@ForAll("histories") List<CopyAction> history) {
        var subject = Subject.of(
                BoundedCounter.type(),
                (random, counter) -> 0L,
                (counter, kept) -> counter.increment(kept + 3).join(counter.decrement(3)),
                GrowOnlyCounterLawsTest.subject()::specified);
        check(history, subject, null, edit -> (long) edit.number());
    }

    @Property
    void mapOfSets(@ForAll("histories") List<CopyAction> history) {
        check(
                history,
                ObservedRemoveMapLawsTest.sets().subject(),
                "k",
                edit -> inMap(
                        edit, addOrRemove(new Edit(edit.number() < 15 ? Verb.PUT : Verb.REMOVE, member(edit), 0))));
    }

    @Property
    void mapOfCounters(@ForAll("histories") List<CopyAction> history) {
        check(history, ObservedRemoveMapLawsTest.counters().subject(), "k", edit -> inMap(edit, count(edit)));
    }

    private static long signed(Edit edit) {
        return edit.verb() == Verb.PUT ? edit.number() : -edit.number();
    }

    private static String member(Edit edit) {
        return List.of("a", "b", "c").get(edit.number() % 3);
    }

    private static ResettableCounterLawsTest.Op count(Edit edit) {
        return edit.verb() == Verb.PUT
                ? new ResettableCounterLawsTest.Op(edit.number() - 5, false)
                : ResettableCounterLawsTest.Op.RESET;
    }

    private static AddWinsSetLawsTest.Op addOrRemove(Edit edit) {
        return edit.verb() == Verb.CLEAR
                ? AddWinsSetLawsTest.Op.CLEAR
                : new AddWinsSetLawsTest.Op(
                        edit.byVerb(
                                AddWinsSetLawsTest.Kind.ADD,
                                AddWinsSetLawsTest.Kind.REMOVE,
                                AddWinsSetLawsTest.Kind.CLEAR),
                        List.of(edit.element()));
    }

    private static <P> ObservedRemoveMapSubject.Op<P> inMap(Edit edit, P inside) {
        return new ObservedRemoveMapSubject.Op<>(
                edit.byVerb(
                        ObservedRemoveMapSubject.Kind.UPDATE,
                        ObservedRemoveMapSubject.Kind.REMOVE,
                        ObservedRemoveMapSubject.Kind.CLEAR),
                edit.element(),
                List.of(inside));
    }

    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C, O> void check(
            List<CopyAction> history, Subject<T, D, C, O> subject, String knownName, Function<Edit, O> operations) {
        new CopiesModel<>(subject::specified, knownName, operations).play(history, new StateCopies<>(subject));
    }

    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C, O> void checkBothForms(
            List<CopyAction> history,
            Subject<T, D, C, O> subject,
            String knownName,
            Function<Edit, O> operations,
            CopiesModel.Copies<O> operationBased) {
        check(history, subject, knownName, operations);
        new CopiesModel<>(subject::specified, knownName, operations).play(history, operationBased);
    }
}
