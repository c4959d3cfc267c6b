// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;

/** A record whose components have declared types, and the ways to merge that {@link Job} lacks. */
record Cart(
        @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> items,
        @MergeByKey(MapKind.COUNTERS) Map<String, Integer> points,
        @MergeByKey Map<String, Samples.Price> prices,
        Optional<Samples.Price> discount,
        Instant due,
        DayOfWeek day,
        @MergeAs(Kind.FLAG) boolean isGift,
        @MergeAs(Kind.MULTI_VALUE) Set<String> owner,
        @MergeAs(Kind.RICH_TEXT) String greeting)
        implements Editable {

    static final Cart EMPTY = new Cart(Map.of(), Map.of(), Map.of(), Optional.empty(), null, null, false, Set.of(), "");

    @Override
    public Cart edited(Dice dice) {
        int part = dice.favourite(12);
        Samples.Price price = new Samples.Price(dice.oneOf(Samples.DECIMALS), dice.oneIn(2) ? "EUR" : "NOK");
        return new Cart(
                part < 2 ? withEntry(items, dice.below(4), dice) : items,
                part == 2 || part == 3 ? withEntry(points, dice.below(4) - 1, dice) : points,
                part == 4 || part == 5 ? withEntry(prices, price, dice) : prices,
                part == 6 ? Optional.ofNullable(dice.oneIn(3) ? null : price) : discount,
                part == 7 ? dice.time() : due,
                part == 8 ? dice.oneOf(Arrays.asList(DayOfWeek.MONDAY, DayOfWeek.SUNDAY, null)) : day,
                part == 9 ? !isGift : isGift,
                part == 10 ? Set.of(dice.key(3)) : owner,
                part == 11 ? Prose.edited(greeting, dice) : greeting);
    }

    private static <V> Map<String, V> withEntry(Map<String, V> map, V value, Dice dice) {
        Map<String, V> edited = new TreeMap<>(map);
        edited.compute(dice.key(2), (key, old) -> dice.oneIn(4) ? null : value);
        return edited;
    }
}
