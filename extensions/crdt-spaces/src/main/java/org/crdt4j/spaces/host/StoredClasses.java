// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.replica.host.HostSettings;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;

/**
 * The description of the classes in a store: one mark for all spaces, with the layouts of every version that has opened the store. A process
 * adds its own before it reads or writes a space, so no write has to check them. Release 0.3.0 ignores the mark. Thread-safe.
 */
public final class StoredClasses {

    private static final Logger LOGGER = Logger.named("org.crdt4j.spaces");
    private static final String MARK = "classes";
    private static final String PLACE = "the store";

    /* the description, and the number of doubts before it was read */
    private record Known(ClassLayouts layouts, long doubts) {}

    private final Settings settings;
    private final Store store;
    private final Leases leases;
    private final Codec codec;
    private final ClassLayouts own;
    private final AtomicLong doubts = new AtomicLong();
    private volatile Known known;
    private volatile boolean hasLoggedConflict;

    StoredClasses(Settings settings, Store store, Leases leases) {
        this.settings = settings;
        this.store = store;
        this.leases = leases;
        codec = HostSettings.codecOf(settings.replica(Secrets.SPACE));
        own = ClassLayouts.of(codec);
        known = new Known(own, 0);
    }

    /**
     * Adds the classes of this process to the description.
     *
     * @throws IncompatibleTypeException if they conflict with it; the store is unchanged, and the replica ID of this process is given back
     */
    public void admit() {
        try {
            known = new Known(update(stored -> withoutUnused(stored).admitting(codec, PLACE)), 0);
        } catch (IncompatibleTypeException conflict) {
            Leases.release(leases.close()); // or each start of a wrong version would hold a replica ID and its rights
            throw conflict;
        }
    }

    /* No operator can correct the store of a device, so a wrong version of an app must not lock it unless values are at stake. */
    private ClassLayouts withoutUnused(ClassLayouts stored) {
        List<ClassConflict> conflicts = own.conflictsWith(stored.heededBy(codec));
        if (conflicts.isEmpty() || !settings.isClient()) {
            return stored;
        }
        new DeviceValues(settings, store, leases).firstAffected(conflicts).ifPresent(conflict -> {
            throw conflict.refusalOf(PLACE);
        });
        return stored.without(conflicts.stream().map(ClassConflict::there).toList());
    }

    /** Returns the conflicts between the classes of this process and others. */
    public List<ClassConflict> conflictsWith(ClassLayouts others) {
        return own.conflictsWith(others);
    }

    /** Adds the classes of a client's server. The device may get their values, which a later version of the app will read. */
    public void addOfServer(ClassLayouts layouts) {
        if (!known.layouts.covers(layouts)) {
            known = new Known(update(stored -> stored.with(layouts)), 0);
        }
    }

    /** Returns the description as it was last read. */
    public ClassLayouts lastKnown() {
        return known.layouts;
    }

    /** Describes the undeclared differences between the classes of this process and the description as it was last read. */
    public List<String> undeclaredChanges() {
        return known.layouts.undeclaredChangesIn(codec);
    }

    /** Notes that another process may have changed the description. */
    public void doubt() {
        doubts.incrementAndGet();
    }

    /** Returns the description, which is read again if there is a doubt and the store answers. */
    public ClassLayouts current() {
        long count = doubts.get();
        if (known.doubts != count) {
            try {
                known = new Known(update(this::withOwnAgain).with(own), count);
            } catch (StoreException unreachable) {
                LOGGER.log(Level.DEBUG, "the description of the classes cannot be read now", unreachable);
            }
        }
        return known.layouts;
    }

    /* A restored store may lack the classes of a running process. */
    private ClassLayouts withOwnAgain(ClassLayouts stored) {
        try {
            return stored.admitting(codec, PLACE);
        } catch (IncompatibleTypeException conflict) {
            if (!hasLoggedConflict) {
                hasLoggedConflict = true;
                LOGGER.log(Level.ERROR, "stop this process, since its classes conflict with the store now", conflict);
            }
            return stored;
        }
    }

    /* Of two processes that start at once, the second one sees the classes of the first. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    private ClassLayouts update(UnaryOperator<ClassLayouts> change) {
        while (true) {
            byte[] bytes = store.mark(Secrets.SPACE, MARK);
            ClassLayouts before = bytes == null ? ClassLayouts.NONE : ClassLayouts.parse(bytes);
            ClassLayouts after = change.apply(before);
            settings.foreignClasses().add(after.all());
            if (after.equals(before)) {
                return after;
            } else if (store.mark(
                    Secrets.SPACE, Secrets.generation(store), MARK, bytes, Map.of(MARK, after.toBytes()))) {
                store.signal(Secrets.SPACE, new byte[] {0}); // other servers read it again before their next answer
                return after;
            }
        }
    }
}
