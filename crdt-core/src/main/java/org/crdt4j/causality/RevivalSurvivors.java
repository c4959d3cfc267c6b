// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.RevivalLineage.Fate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Revival} that concerns one store of elements. It selects at most one dot for each element, drops the others, and
 * creates the dots of new copies. Not thread-safe.
 */
@InternalApi
public final class RevivalSurvivors {

    private final Revival revival;
    private final RevivalLineage known;
    private final RepairDots events;

    /* the dot that stays, by the original dot of its element */
    private final Map<Dot, Dot> staying = new HashMap<>();
    private final List<Dot> dropped = new ArrayList<>(0);

    /** Selects among the dots of the present elements. The others are {@linkplain #dropped dropped}. */
    public RevivalSurvivors(List<Dot> present, Revival revival, RepairDots events) {
        this.revival = revival;
        this.known = revival.known();
        this.events = events;
        for (Dot dot : present) {
            Dot original = known.original(dot);
            if (!isRemoved(original) && (dot.equals(original) || !revival.wasRewritten(original))) {
                staying.put(original, known.preferred(dot, staying.get(original)));
            }
        }
        present.stream().filter(dot -> !dot.equals(of(dot))).forEach(this::drop);
    }

    private boolean isRemoved(Dot original) {
        return known.family(original).stream().anyMatch(known.dots(Fate.REMOVED)::covers);
    }

    private void drop(Dot dot) {
        dropped.add(dot);
        revival.made().add(Fate.DROPPED, dot.replica(), dot.counter(), dot.counter());
    }

    /** Returns the dot that stays for the element which a dot belongs to; null if the element is absent. */
    public @Nullable Dot of(Dot dot) {
        return staying.get(known.original(dot));
    }

    /** Returns the dot under which the application wrote the element that a dot belongs to. */
    public Dot originalOf(Dot dot) {
        return known.original(dot);
    }

    /** Returns whether a dot is a copy of another one. */
    public boolean isCopy(Dot dot) {
        return known.sources().containsKey(dot);
    }

    /** Returns whether a dot is a copy of an element that has expired, and not only one that was moved. */
    public boolean isRestored(Dot dot) {
        Dot source = known.sources().get(dot);
        return source != null
                && (revival.expired().covers(source)
                        || (source.replica().id() == dot.replica().id() && isRestored(source)));
    }

    /** Returns whether an element is absent only because it has expired, and this revival has to copy it. */
    public boolean isLost(Dot dot) {
        return of(dot) == null && expiredDotOf(dot) != null;
    }

    private @Nullable Dot expiredDotOf(Dot dot) {
        Dot original = known.original(dot);
        Dot expired = null;
        if (revival.restores() && !isRemoved(original) && !revival.wasRewritten(original)) {
            for (Dot member : known.family(original)) {
                if (!known.wasCopied(member) && revival.expired().covers(member)) {
                    expired = known.preferred(member, expired);
                }
            }
        }
        return expired;
    }

    /** Returns a new dot for an element that is lost, or that is present and has to be replaced. */
    public Dot copy(Dot dot) {
        Dot present = of(dot);
        Dot source = present != null ? present : expiredDotOf(dot);
        if (source == null) {
            throw new IllegalArgumentException(dot + " is neither present nor lost");
        } else if (present != null) {
            drop(present);
        }
        Dot copy = events.next();
        revival.made().addCopy(source, copy);
        staying.put(known.original(dot), copy);
        return copy;
    }

    /** Returns the present dots that have to be removed. */
    public CausalContext dropped() {
        DotCollector dots = new DotCollector();
        dropped.forEach(dot -> dots.accept(dot.replica(), dot.counter()));
        return dots.context();
    }

    /** Removes these dots by adding them to the context of the delta. */
    public void removeDropped() {
        if (!dropped.isEmpty()) {
            events.replace(DotSet.of(dropped.toArray(Dot[]::new)));
        }
    }
}
