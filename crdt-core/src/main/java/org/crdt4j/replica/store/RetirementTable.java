// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.SharedReplicaIds;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.replica.store.Retirements.Retirement;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.jspecify.annotations.Nullable;

/**
 * The content of the internal object of retirements. In messages and storages it is a grow-only set of strings. It grows with each killed
 * process, so here it is a sorted table, which takes a quarter of the memory. Immutable; joined by union.
 */
public final class RetirementTable implements Delta<RetirementTable> {

    static final RetirementTable EMPTY = new RetirementTable(new Retirement[0], Elements.none());

    /** Takes the place of the type of grow-only sets, for this one object. */
    public static final LatticeType<Live, RetirementTable, Void> TYPE = new LatticeType<>(
            GrowOnlySet.type().name(),
            EMPTY,
            context -> new Live(),
            WireFormat.of(WireFormat.set(), RetirementTable::elements, RetirementTable::of));

    private final Retirement[] rows;

    /* the elements that are no retirements; a faulty member or a later release may have added them */
    private final Elements<Object> others;

    /** The live object. */
    public static final class Live extends LatticeCrdt<RetirementTable, Void> {

        private Live() {
            super(EMPTY);
        }

        public RetirementTable add(Retirement retirement) {
            return commit(new RetirementTable(new Retirement[] {retirement}, Elements.none()));
        }

        @Override
        public Set<Object> value() {
            return state().elements();
        }

        @Override
        protected @Nullable Void change(RetirementTable before, RetirementTable after) {
            return null;
        }

        @Override
        public void checkInvariants() {
            if (!of(value()).equals(state())) {
                throw new IllegalStateException("the retirements do not follow from their texts: " + state());
            }
        }
    }

    private RetirementTable(Retirement[] rows, Elements<Object> others) {
        this.rows = rows;
        this.others = others;
    }

    private static RetirementTable of(Set<Object> elements) {
        List<Retirement> rows = new ArrayList<>();
        List<Object> others = new ArrayList<>();
        for (Object element : elements) {
            Retirement row = element instanceof String text
                    ? Retirement.parse(text, id -> SharedReplicaIds.of(id.id(), id.incarnation(), rows.size()))
                    : null;
            if (row == null) {
                others.add(element);
            } else {
                rows.add(row);
            }
        }
        rows.sort(Retirement.ORDER);
        return new RetirementTable(rows.toArray(Retirement[]::new), Elements.copyOf(others));
    }

    private Set<Object> elements() {
        Set<Object> elements = new HashSet<>(others.all());
        rows().forEach(row -> elements.add(row.toText()));
        return elements;
    }

    /** Returns the retirements, ordered by the retired replica. The caller must not change the list. */
    List<Retirement> rows() {
        return Arrays.asList(rows);
    }

    /** Returns the table after the events of a replica from one on have moved to another replica ID. */
    public RetirementTable renamed(Dot first, ReplicaId next) {
        Retirement[] renamed = rows().stream()
                .map(row -> row.by().equals(first.replica()) && row.event() >= first.counter()
                        ? new Retirement(row.gone(), row.last(), next, row.event(), row.isProvisional())
                        : row)
                .sorted(Retirement.ORDER)
                .toArray(Retirement[]::new);
        return new RetirementTable(renamed, others);
    }

    @Override
    public RetirementTable join(RetirementTable other) {
        Retirement[] joined = new Retirement[rows.length + other.rows.length];
        int size = 0;
        int mine = 0;
        int theirs = 0;
        while (mine < rows.length || theirs < other.rows.length) {
            int order = mine == rows.length
                    ? 1
                    : theirs == other.rows.length ? -1 : Retirement.ORDER.compare(rows[mine], other.rows[theirs]);
            joined[size++] = order <= 0 ? rows[mine] : other.rows[theirs];
            mine += order <= 0 ? 1 : 0;
            theirs += order >= 0 ? 1 : 0;
        }
        Elements<Object> allOthers = others.join(other.others);
        return size == rows.length && allOthers == others
                ? this
                : new RetirementTable(Arrays.copyOf(joined, size), allOthers);
    }

    @Override
    public boolean isBottom() {
        return rows.length == 0 && others.isBottom();
    }

    @Override
    public List<RetirementTable> halves() {
        if (rows.length == 0) {
            return others.halves().stream()
                    .map(half -> new RetirementTable(rows, half))
                    .toList();
        } else if (rows.length == 1 && others.isBottom()) {
            return List.of();
        }
        int half = rows.length / 2;
        return List.of(
                new RetirementTable(Arrays.copyOf(rows, half), others),
                new RetirementTable(Arrays.copyOfRange(rows, half, rows.length), Elements.none()));
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof RetirementTable other
                && Arrays.equals(rows, other.rows)
                && others.equals(other.others);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(rows) + others.hashCode();
    }

    @Override
    public String toString() {
        return rows().toString();
    }
}
