// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.register;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.testkit.Event;
import org.crdt4j.testkit.History;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.Subject;

/**
 * The laws of {@link LastWriterWinsRegister}: the value is the greatest of the remaining writes, by time, replica and number. A write
 * replaces those that its author saw, unless it has an explicit time and one of them is later. A clear
 * leaves nothing.
 */
@Tag("laws")
public final class LastWriterWinsRegisterLawsTest {

    /** An assignment, optionally with an explicit time; a clear if there is no value. */
    public record Op(Optional<String> value, Optional<HybridTimestamp> given) {}

    public static Subject<LastWriterWinsRegister<String>, Causal<DotFun<Stamped<String>>>, RegisterChange<String>, Op>
            subject() {
        return Subject.of(
                        LastWriterWinsRegister.<String>type(),
                        (random, register) -> new Op(
                                random.nextInt(6) == 0 ? Optional.empty() : Optional.of("v" + random.nextInt(9)),
                                random.nextInt(3) > 0
                                        ? Optional.empty()
                                        : Optional.of(HybridTimestamp.of(1_000_000_000_000L + random.nextInt(9), 0))),
                        LastWriterWinsRegisterLawsTest::apply,
                        LastWriterWinsRegisterLawsTest::value)
                .reporting(LastWriterWinsRegisterLawsTest::reported);
    }

    public static Causal<DotFun<Stamped<String>>> apply(LastWriterWinsRegister<String> register, Op op) {
        if (op.value.isEmpty()) {
            return register.clear();
        }
        String value = op.value.get();
        return op.given.map(time -> register.assign(value, time)).orElseGet(() -> register.assign(value));
    }

    private static final Comparator<Event<Op>> BY_TIME = Comparator.comparing(LastWriterWinsRegisterLawsTest::timeOf)
            .thenComparing(Event::origin)
            .thenComparing(Event::index);

    public static Optional<String> value(History<Op> history) {
        return history.survivors(LastWriterWinsRegisterLawsTest::survivors).stream()
                .max(BY_TIME)
                .flatMap(winner -> winner.operation().value);
    }

    private static HybridTimestamp timeOf(Event<Op> event) {
        return event.operation().given.orElse(event.time());
    }

    private static List<Event<Op>> survivors(Event<Op> event, List<Event<Op>> seen) {
        if (event.operation().value.isEmpty()) {
            return List.of();
        }
        List<Event<Op>> writes = new ArrayList<>(event.operation().given.isPresent() ? seen : List.of());
        writes.removeIf(write -> timeOf(write).equals(timeOf(event)));
        writes.add(event);
        return List.of(Collections.max(writes, BY_TIME));
    }

    public static Object reported(Object before, RegisterChange<String> change) {
        boolean nothing =
                change.before().equals(change.after()) && change.overruled().isEmpty();
        if (!change.before().equals(before) || nothing) {
            throw new IllegalStateException(change + " does not fit " + before);
        }
        return change.after();
    }

    @Property
    void laws(@ForAll long seed) {
        Laws.of(subject()).check(seed);
    }
}
