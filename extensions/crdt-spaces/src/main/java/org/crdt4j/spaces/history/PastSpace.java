// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.RoutedObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.replica.host.ReplicaHost;

/**
 * A space as it was at one revision, with the usual handles. It is a copy in memory of its own, which needs no closing. Changing it or
 * listening to it throws an {@link UnsupportedOperationException}. Thread-safe.
 */
public final class PastSpace extends RoutedObjects {

    final Replica replica;
    private final String space;
    private final long revision;

    PastSpace(String space, long revision, Replica replica) {
        this.space = space;
        this.revision = revision;
        this.replica = replica;
    }

    /** {@return the number of the last revision that it has; 0 for the space before its first change} */
    public long revision() {
        return revision;
    }

    /**
     * Returns a page of the names of the objects that are not empty, sorted.
     *
     * @param prefix the start of the names; empty for all
     * @param after the last name of the previous page; empty for the first
     * @param limit the size of a page; a shorter one is the last
     */
    public List<String> names(String prefix, String after, int limit) {
        Objects.requireNonNull(prefix, "prefix");
        Objects.requireNonNull(after, "after");
        return namesAt(replica, prefix, after, SpaceHistory.checkLimit(limit));
    }

    /**
     * Returns the difference to another version, as the reports that a listener would get. They are sorted by the names of their objects.
     *
     * @param other a later or an earlier version of the same space
     * @throws org.crdt4j.error.IncompatibleTypeException if an object has a type or a class that is not registered
     */
    public List<ObjectChange<?>> changesUntil(PastSpace other) {
        other.checkIsOf(space);
        return ReplicaHost.of(replica).past().changesUntil(other.replica);
    }

    void checkIsOf(String expected) {
        if (!space.equals(expected)) {
            throw new IllegalArgumentException(this + " is not a version of space '" + expected + "'");
        }
    }

    @Override
    protected <R> R with(String object, Function<? super Replica, ? extends R> use) {
        return use.apply(replica);
    }

    @Override
    protected Subscription keepOpen(String object) {
        throw new UnsupportedOperationException(this + " never changes: listen to the space itself");
    }

    @Override
    protected void checkTogether(String object, String other) {}

    @InternalApi
    @Override
    protected boolean isPastVersion() {
        return true;
    }

    @Override
    protected void checkChangeable() {
        throw new UnsupportedOperationException(
                this + " is read-only: change the space itself, or restore this version");
    }

    @Override
    public String toString() {
        return "revision " + revision + " of space '" + space + "'";
    }
}
