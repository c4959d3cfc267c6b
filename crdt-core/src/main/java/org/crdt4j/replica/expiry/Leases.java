// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LeaseAging;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.write.Updates;

/** Lets time pass in the expiring maps. Each map keeps its own leases; this class knows when the next one of each runs out. */
final class Leases {

    private final ObjectStore objects;
    private final Updates updates;
    private final Deadlines<String> next = new Deadlines<>();
    private Set<String> changed = Collections.emptySet();

    Leases(ObjectStore objects, Updates updates) {
        this.objects = objects;
        this.updates = updates;
    }

    void changed(String name) {
        changed = OnDemand.set(changed, LinkedHashSet::new);
        changed.add(name);
    }

    /** Applies an aging to all entries. */
    void age(LeaseAging aging) {
        next.keys().forEach(this::changed);
        for (String name : changed) {
            find(name).ifPresent(entry -> entry.hold(map -> map.age(aging)));
        }
    }

    /** Returns the earliest end of a lease; {@link Long#MAX_VALUE} if there is no entry. */
    long earliest(long now) {
        scheduleChanged(now);
        return next.earliest();
    }

    private void scheduleChanged(long now) {
        if (!changed.isEmpty()) {
            changed.forEach(name -> schedule(name, now));
            changed = Collections.emptySet();
        }
    }

    void run(long now, long grace) {
        scheduleChanged(now);
        List<String> due = new ArrayList<>();
        for (String name = next.poll(now, 0); name != null; name = next.poll(now, 0)) {
            due.add(name);
        }
        due.forEach(this::changed);
        for (String name : due) {
            find(name).ifPresent(entry -> updates.update(entry.as(ExpiringMap.type()), map -> map.elapse(grace)));
        }
    }

    private void schedule(String name, long now) {
        find(name)
                .flatMap(entry -> entry.hold(ExpiringMap::nanosUntilDue))
                .ifPresentOrElse(nanos -> next.set(name, now + nanos, true), () -> next.cancel(name));
    }

    private Optional<ObjectEntry<ExpiringMap<Object, Object>, ?, ?>> find(String name) {
        return objects.find(name, ExpiringMap.type().name())
                .filter(entry -> entry.crdt() instanceof ExpiringMap<?, ?>)
                .map(entry -> entry.as(ExpiringMap.type()));
    }
}
