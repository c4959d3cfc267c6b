// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the reports of {@link Crdt#observe} are exact: a mirror that is updated from reports only always equals the value. Only about
 * half of the replicas are observed, since a type may take shortcuts without an observer.
 *
 * <p>A type may also take shortcuts for a delta that was never encoded, or while no snapshot shares its data. So one further observed object
 * joins each delta exactly as its mutator has returned it, and is never read. Its mirror has to equal the value of a twin.
 *
 * <p>Checks nothing unless {@link Subject#reporting} defines how to apply reports.
 *
 * @param <T> the live objects
 * @param <D> their deltas
 * @param <C> their change reports
 * @param <O> their operations
 */
public final class ChangeLaws<T extends Crdt<D, C>, D extends Delta<D>, C, O> implements Law<T, D, C, O> {

    private static final String NAME = "ChangeLaws";

    private final List<Mirror> mirrors = new ArrayList<>();
    private final List<T> bystanders = new ArrayList<>();
    private @Nullable LawViolation misfit;

    /** Creates the laws for one history. */
    public ChangeLaws() {}

    @Override
    public void began(Simulation<T, D, C, O> run) {
        BiFunction<Object, C, Object> reported = run.subject().reported();
        if (reported == null) {
            return;
        }
        for (Member<T, D, C> member : run.members()) {
            if ((run.schedule().seed() >>> member.index() & 1) == 0) {
                observe(member.object(), new Mirror(member.toString(), member.object(), reported));
            }
        }
        observe(
                bystander(run),
                new Mirror("an object that joins each delta as it was returned", bystander(run), reported));
    }

    private void observe(T object, Mirror mirror) {
        mirrors.add(mirror);
        object.observe(mirror::hear);
    }

    private T bystander(Simulation<T, D, C, O> run) {
        long seed = run.schedule().seed();
        ReplicaId id = ReplicaId.random(new SplittableRandom(~seed));
        T object = new Member<>(run.members().size(), run.subject().type(), id, seed).object();
        bystanders.add(object);
        return object;
    }

    @Override
    public void acted(Simulation<T, D, C, O> run, Member<T, D, C> member, @Nullable D before, Event<O> event, D delta) {
        bystanders.forEach(object -> object.join(delta));
    }

    @Override
    public void stepped(Simulation<T, D, C, O> run) {
        if (misfit != null) {
            throw misfit;
        }
        if (run.isTimeToLook()) {
            mirrors.forEach(Mirror::check);
        }
    }

    @Override
    public void ended(Simulation<T, D, C, O> run) {
        stepped(run);
    }

    /** The sum of some reports, and the object whose value it has to equal. */
    private final class Mirror {

        private final String name;
        private final T original;
        private final BiFunction<Object, C, Object> reported;
        private Object sum;

        Mirror(String name, T original, BiFunction<Object, C, Object> reported) {
            this.name = name;
            this.original = original;
            this.reported = reported;
            sum = original.value();
        }

        /* A listener must not throw, so a violation is kept until the end of the step. */
        void hear(C change) {
            try {
                sum = reported.apply(sum, change);
            } catch (RuntimeException failure) {
                misfit = new LawViolation(
                        NAME, "a report can be applied to the previous value", sum, failure.getMessage());
            }
        }

        void check() {
            Object value = original.value();
            if (!value.equals(sum)) {
                throw new LawViolation(NAME, "the reports of " + name + " add up to its value", value, sum);
            }
        }
    }
}
