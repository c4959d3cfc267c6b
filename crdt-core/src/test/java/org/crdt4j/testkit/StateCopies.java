// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.testkit.CopyAction.Route;
import org.crdt4j.testkit.CopyAction.Storing;

/** Plain state-based objects, in memory or in rows, that perform the actions of a history through the calls of the manual. */
final class StateCopies<T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C, O>
        implements CopiesModel.Copies<O> {
    private static final Codec CODEC = Codec.standard();

    private final Subject<T, D, C, O> subject;
    private final CrdtType<T, D, C> type;
    private final List<Copy> copies = new ArrayList<>();
    private final List<D> deltas = new ArrayList<>();
    /** For each change, an object that stands for the identity under which it should have been made. */
    private final List<Object> writers = new ArrayList<>();

    private int names;

    private final class Copy {
        final Column<T> column;
        T object;
        Object writer;
        byte[] row;
        Object reported;
        boolean isChecked;
        /** Checks the state with which this copy may share memory. */
        Runnable checkSource = () -> {};

        Copy(String place) {
            column = CODEC.column(type, place);
            hold(type.create(ReplicaContext.forOneObject()), new Object());
        }

        void hold(T next, Object replicaId) {
            object = next;
            writer = replicaId;
            row = null;
            reported = null;
        }

        void sharesWith(T source) {
            D state = source.state();
            byte[] bytes = CODEC.encode(type, state);
            checkSource = () -> assertArrayEquals(bytes, CODEC.encode(type, state), "a state never changes");
        }

        void holdRow(byte[] next, Object replicaId) {
            hold(CODEC.load(type, next), replicaId);
            row = next;
        }
    }

    StateCopies(Subject<T, D, C, O> subject) {
        this.subject = subject;
        this.type = subject.type();
        for (int copy = 0; copy < CopyAction.COPIES; copy++) {
            copies.add(new Copy("place " + copy % 2));
        }
    }

    @Override
    public void change(int number, O operation) {
        Copy copy = copies.get(number);
        writers.add(copy.writer);
        if (copy.row == null) {
            deltas.add(subject.apply(copy.object, operation));
        } else {
            copy.holdRow(copy.column.update(copy.row, it -> deltas.add(subject.apply(it, operation))), copy.writer);
        }
    }

    @Override
    public void perform(CopyAction action, BitSet lacking) {
        Copy copy = copies.get(action.copy());
        // Taking a state makes the next change copy its data, which would hide wrongly shared memory. So only merges
        // are checked.
        copy.isChecked = !(action instanceof CopyAction.Merge);
        if (action instanceof CopyAction.Fork fork) {
            Copy original = copies.get(fork.from());
            if (original.row == null) {
                copy.sharesWith(original.object);
                copy.hold(original.object.fork(), new Object());
            } else {
                copy.holdRow(copy.column.copy(original.row), new Object());
            }
        } else if (action instanceof CopyAction.Merge merge) {
            merge(copy, copies.get(merge.from()), merge.route(), lacking);
        } else if (action instanceof CopyAction.Store store) {
            store(copy, store.storing());
        } else if (subject.reported() != null) {
            copy.reported = copy.object.value();
            copy.object.observe(change -> copy.reported = subject.reported().apply(copy.reported, change));
        }
    }

    private void store(Copy copy, Storing storing) {
        ReplicaId name = copy.writer instanceof ReplicaId own ? own : ReplicaId.of(++names);
        switch (storing) {
            case SAVE -> copy.hold(CODEC.load(type, CODEC.save(copy.object)), new Object());
            case SAVE_WITH_IDENTITY -> copy.hold(CODEC.load(type, CODEC.save(copy.object), name), name);
            case FORK_WITH_IDENTITY -> {
                copy.sharesWith(copy.object);
                copy.hold(copy.object.fork(name), name);
            }
            case ROW -> copy.holdRow(CODEC.save(copy.object), new Object());
        }
    }

    private void merge(Copy copy, Copy from, Route route, BitSet lacking) {
        if (route == Route.OBJECT && copy.row == null) {

            copy.object.merge(from.object);
            return;
        }
        List<D> newestFirst =
                new ArrayList<>(lacking.stream().mapToObj(deltas::get).toList());
        Collections.reverse(newestFirst);
        switch (route) {
            case OBJECT, SAVED -> receive(copy, from.row == null ? CODEC.save(from.object) : from.row);
            case SAVED_SINCE -> receive(copy, CODEC.saveSince(from.object, copy.object.version()));
            case DELTAS -> newestFirst.forEach(delta -> receive(copy, CODEC.encode(type, delta)));
            case JOINED_DELTAS ->
                receive(
                        copy,
                        CODEC.encode(
                                type, newestFirst.stream().reduce(type.bottom(), (left, right) -> left.join(right))));
        }
    }

    private void receive(Copy copy, byte[] bytes) {
        if (copy.row == null) {
            D before = copy.object.state();
            boolean wasNew = CODEC.mergeInto(copy.object, bytes);
            assertEquals(
                    before.join(CODEC.load(type, bytes).state()),
                    copy.object.state(),
                    "a merge is the join of the states");
            assertEquals(!before.equals(copy.object.state()), wasNew, "mergeInto says whether the state has changed");
        } else {
            copy.holdRow(copy.column.merge(copy.row, bytes), copy.writer);
        }
    }

    @Override
    public Object checkedValue(int number, BitSet seen) {
        Copy copy = copies.get(number);
        Object value = copy.object.value();
        if (!copy.isChecked) {
            copy.isChecked = true;
            copy.object.checkInvariants();
            copy.checkSource.run();
            long replicaIds = seen.stream().mapToObj(writers::get).distinct().count();
            assertTrue(copy.object.replicaIdCount() <= replicaIds, "a copy with a name or in a row keeps its identity");
            if (copy.reported != null) {
                assertEquals(value, copy.reported, "the reports add up to the value");
            }
        }
        return value;
    }
}
