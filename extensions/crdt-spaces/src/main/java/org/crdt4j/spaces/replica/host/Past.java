// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.listen.ObjectImage;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.types.Restoring;

/** Compares a replica with an earlier one of the same log, and goes back to its values. Thread-safe. */
@InternalApi
public final class Past {

    private final Replica replica;
    private final ReplicaParts parts;

    Past(ReplicaHost host) {
        replica = host.replica;
        parts = host.parts;
    }

    /**
     * Returns the reports that lead from the objects here to those of an earlier or later replica of the same log, sorted by name.
     *
     * @throws CrdtException if one of them has an object that cannot be read
     */
    public List<ObjectChange<?>> changesUntil(Replica other) {
        List<ObjectChange<?>> changes = new ArrayList<>();
        VersionVector version = other.version();
        ObjectImage.differing(images(replica, any -> true), images(other, any -> true))
                .forEach((was, is) -> was.changesUntil(is)
                        .forEach(change -> changes.add(new ObjectChange<>(was.name(), change, false, version))));
        return changes;
    }

    private static List<ObjectImage<?, ?, ?>> images(Replica replica, Predicate<String> names) {
        for (Refusal unreadable : replica.unreadable()) {
            if (names.test(unreadable.object())) {
                throw unreadable.reason();
            }
        }
        return replica.parts().images().stream()
                .filter(image -> names.test(image.name()))
                .toList();
    }

    /** Returns the names of those among some objects whose types {@link #restore} does not support. */
    public List<String> withoutWayBack(Predicate<String> names) {
        return images(replica, names).stream()
                .filter(image -> !Restoring.supports(image.live()))
                .map(ObjectImage::name)
                .toList();
    }

    /**
     * Gives objects the values that they have at an earlier replica of the same log, as one event. If it throws, nothing is changed.
     *
     * @param names selects the objects
     * @throws UnsupportedOperationException if some differ whose types have no way back; the message names them
     * @throws CrdtException if one cannot be read
     */
    public void restore(Replica earlier, Predicate<String> names) {
        List<ObjectImage<?, ?, ?>> wanted = images(earlier, names);
        replica.update(tx -> {
            List<String> impossible = new ArrayList<>();
            ObjectImage.differing(images(replica, names), wanted).forEach((is, was) -> {
                try {
                    Crdt<?, ?> then = was.live();
                    if (tx.object(is.name(), is.type()).read(live -> Restoring.mayDiffer(live, then))) {
                        tx.object(is.name(), is.type()).update(live -> Restoring.restore(live, then));
                    }
                } catch (Restoring.Impossible noWayBack) {
                    impossible.add("'" + is.name() + "' (" + is.type().name() + ")");
                }
            });
            if (!impossible.isEmpty()) {
                throw new UnsupportedOperationException(
                        "nothing was restored, since these objects have changed and their" + " types cannot go back: "
                                + String.join(", ", impossible) + ". Leave them out by name");
            }
        });
    }

    /**
     * Removes, by events, what objects keep of content that is no longer visible: tombstones with keys and elements, overruled writes, and the
     * marks of removed text. An older write that arrives afterwards is no longer overruled by these tombstones.
     */
    public void removeTraces() {
        parts.removeTraces();
    }
}
