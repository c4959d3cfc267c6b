// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.examples.snippets.OwnOperationsTest.Wish;
import org.crdt4j.examples.snippets.OwnOperationsTest.WishList;

/** The wish list of docs/guide/own-types.md, except that a withdrawal wins over a concurrent wish. */
final class VetoList extends WishList {
    @Override
    public Set<String> value(List<Wish> kept) {
        Set<String> wanted = new HashSet<>();
        kept.stream().filter(Wish::wanted).map(Wish::thing).forEach(wanted::add);
        kept.stream().filter(wish -> !wish.wanted()).map(Wish::thing).forEach(wanted::remove);
        return Set.copyOf(wanted);
    }

    @Override
    public boolean redundantOnArrival(Wish wish) {
        return false; // a veto must be there when concurrent wishes come
    }

    @Override
    public boolean redundantWhenStable(Wish wish) {
        return !wish.wanted(); // and when none can come any more, it can go ...
    }

    @Override
    public boolean hides(Wish veto, Wish other) {
        return other.wanted() && other.thing().equals(veto.thing()); // ... with those that it beat
    }
}
