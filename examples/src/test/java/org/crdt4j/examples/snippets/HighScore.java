// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.util.Optional;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ValueChange;

// snippet: own-class
/** The highest score ever reached. Of concurrent raises, the higher one wins. */
final class HighScore extends LatticeCrdt<LatticeValue<Optional<Long>>, ValueChange<Optional<Long>>>
        implements Mergeable<HighScore> {

    private static final Lattice<Optional<Long>> LATTICE = Lattice.maxOf();
    private static final LatticeValue<Optional<Long>> NOTHING = new LatticeValue<>(LATTICE.bottom(), LATTICE);

    static final CrdtType<HighScore, LatticeValue<Optional<Long>>, ValueChange<Optional<Long>>> TYPE =
            new LatticeType<>("high-score", NOTHING, context -> new HighScore(), LatticeValue.format(LATTICE));

    HighScore() {
        super(NOTHING);
    }

    @Override
    public CrdtType<HighScore, ?, ?> crdtType() {
        return TYPE;
    }

    LatticeValue<Optional<Long>> raise(long points) {
        return commit(new LatticeValue<>(Optional.of(points), LATTICE));
    }

    @Override
    public Optional<Long> value() {
        return state().value();
    }

    @Override
    protected ValueChange<Optional<Long>> change(
            LatticeValue<Optional<Long>> before, LatticeValue<Optional<Long>> after) {
        return new ValueChange<>(before.value(), after.value());
    }

    @Override
    public void checkInvariants() {} // every value is valid
}
// end
