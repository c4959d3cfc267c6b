// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Spans that continue each other. */
final class Stretch {

    final Span first;
    final List<Span> parts = new ArrayList<>(1);
    long length;

    Stretch(Span span) {
        first = span;
        add(span);
    }

    boolean hasRoomFor(Span span) {
        return length + span.length() <= Integer.MAX_VALUE;
    }

    void add(Span span) {
        parts.add(span);
        length += span.length();
    }

    void copyUnits(Object target, int from) {
        int at = from;
        for (Span part : parts) {
            if (part.units() != null) {
                System.arraycopy(part.units(), 0, target, at, part.length());
            }
            at += part.length();
        }
    }

    Span span(Content content) {
        return parts.size() == 1
                ? first
                : new Span(
                        first.origin(),
                        first.first(),
                        (int) length,
                        first.parent(),
                        first.left(),
                        first.isRemoved() ? null : units(content));
    }

    private Object units(Content content) {
        Object units = content.make(first.isRemoved() ? 0 : (int) length);
        if (!first.isRemoved()) {
            copyUnits(units, 0);
        }
        return units;
    }

    boolean isSame(Stretch other, Content content) {
        return equals(other) && content.isSame(units(content), other.units(content));
    }

    /** Compares names, parent, side and removal, but not the units. */
    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Stretch other
                && first.first() == other.first.first()
                && length == other.length
                && first.left() == other.first.left()
                && first.isRemoved() == other.first.isRemoved()
                && first.origin().equals(other.first.origin())
                && Objects.equals(first.parent(), other.first.parent());
    }

    @Override
    public int hashCode() {
        return Objects.hash(first.name(), length, first.parent(), first.left(), first.isRemoved());
    }

    @Override
    public String toString() {
        String names = first.name() + (length == 1 ? "" : ".." + (first.first() + length - 1));
        return names
                + (first.isRemoved() ? " removed" : "")
                + (first.left() ? " left of " : " right of ")
                + first.parent();
    }
}
