// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An immutable stack of the latest steps. */
final class Steps {

    static final Steps NONE = new Steps(null, 0, 0);

    private record Link(Step step, @Nullable Link below) {}

    private final @Nullable Link top;
    private final int size;

    /* Steps that have dropped out stay linked until they are a quarter of all, so that a push takes amortised O(1). */
    private final int dropped;

    private Steps(@Nullable Link top, int size, int dropped) {
        this.top = top;
        this.size = size;
        this.dropped = dropped;
    }

    boolean isEmpty() {
        return size == 0;
    }

    Step last() {
        return Objects.requireNonNull(top).step;
    }

    Steps withoutLast() {
        return size == 1 ? NONE : new Steps(Objects.requireNonNull(top).below, size - 1, dropped);
    }

    Steps withLast(Step step) {
        return new Steps(new Link(step, Objects.requireNonNull(top).below), size, dropped);
    }

    /** Returns these steps and a later one, without the oldest if there would be too many. */
    Steps and(Step step, int most) {
        Link link = new Link(step, top);
        if (size < most) {
            return new Steps(link, size + 1, dropped);
        }
        Steps all = new Steps(link, size, dropped + 1);
        return dropped < most / 3 ? all : all.map(UnaryOperator.identity());
    }

    boolean has(Predicate<Step> condition) {
        int left = size;
        for (Link link = top; link != null && left > 0; link = link.below, left--) {
            if (condition.test(link.step)) {
                return true;
            }
        }
        return false;
    }

    Steps map(UnaryOperator<Step> change) {
        List<Step> steps = new ArrayList<>(size);
        for (Link link = top; link != null && steps.size() < size; link = link.below) {
            steps.add(change.apply(link.step));
        }
        Link link = null;
        for (int index = size - 1; index >= 0; index--) {
            link = new Link(steps.get(index), link);
        }
        return new Steps(link, size, 0);
    }
}
