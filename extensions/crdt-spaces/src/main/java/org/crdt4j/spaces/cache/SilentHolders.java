// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.replica.Replica;

/** Describes who has the rights for which a call has timed out, at most once a minute. Thread-safe. */
public final class SilentHolders {

    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicLong nextAt = new AtomicLong(System.nanoTime());

    /**
     * Returns a warning for the log, unless there has just been one or no other replica has rights.
     *
     * @param names returns what an operator calls the holder of a replica ID
     * @param remedy says how a holder is made to answer
     */
    public Optional<String> warning(Replica replica, String counter, Function<ReplicaId, String> names, String remedy) {
        long due = nextAt.get();
        long now = System.nanoTime();
        if (now - due < 0) {
            return Optional.empty();
        }
        List<String> holders = new ArrayList<>();
        replica.boundedCounter(counter).rights().forEach((holder, rights) -> {
            if (rights.signum() > 0 && !holder.equals(replica.id())) {
                holders.add(names.apply(holder) + " has " + rights + " as " + asCode(holder));
            }
        });
        if (holders.isEmpty() || !nextAt.compareAndSet(due, now + PAUSE_NANOS)) {
            return Optional.empty();
        }
        return Optional.of("the holders of rights have not answered in time for the bounded counter '"
                + PrintableText.escape(counter) + "' in '" + replica.name() + "': " + String.join(", ", holders) + ". "
                + remedy
                + ". If a holder is gone for good, call reclaimRights(holder, " + asCode(replica.id())
                + ") of the counter, which gives its rights to this process");
    }

    private static String asCode(ReplicaId replicaId) {
        return "new ReplicaId(0x" + Long.toHexString(replicaId.id()) + "L, " + replicaId.incarnation() + ")";
    }
}
