// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The replica IDs of a file. The caller has the database to itself.
 *
 * <p>Android may restore a backup at any start, and does not say so. Others may then know later events of a replica ID than the file has. So each
 * opening starts with a new replica ID, and gives out an earlier one only to a caller that names it. The file has the replica IDs that have
 * appended changes, since a client has to recognise their events when its user signs in. Who holds a replica ID is only in memory.
 */
final class Pool {

    /** One holder of a replica ID. */
    static final class Claim {
        final long replicaId;
        private final Duration duration;
        private long renewedNanos = System.nanoTime();
        private boolean hasEnded;

        private Claim(long replicaId, Duration duration) {
            this.replicaId = replicaId;
            this.duration = duration;
        }

        /** Renews the claim, unless it has ended. */
        boolean renew() {
            renewedNanos = System.nanoTime();
            return !hasEnded;
        }

        void end() {
            hasEnded = true;
        }

        private boolean hasExpired() {
            return Duration.ofNanos(System.nanoTime() - renewedNanos).compareTo(duration) > 0;
        }
    }

    private final Database database;
    private final SecureRandom random;

    /* the last claim of each replica ID that has had one since the file was opened */
    private final Map<Long, Claim> claims = new LinkedHashMap<>();
    private final Set<Long> created = new HashSet<>();

    Pool(Database database, SecureRandom random) {
        this.database = database;
        this.random = random;
    }

    Claim takeAny(Duration duration) {
        for (Claim claim : claims.values()) {
            if (created.contains(claim.replicaId) && (claim.hasEnded || claim.hasExpired())) {
                return claim(claim.replicaId, duration);
            }
        }
        long replicaId = random.nextLong() | 1;
        created.add(replicaId);
        return claim(replicaId, duration);
    }

    Optional<Claim> take(long replicaId, Duration duration, boolean takesExpired) {
        Claim last = claims.get(replicaId);
        boolean isFree = last == null
                ? database.number("select count(*) from identity where id = ?", replicaId) > 0
                : last.hasEnded || (takesExpired && last.hasExpired());
        return isFree ? Optional.of(claim(replicaId, duration)) : Optional.empty();
    }

    private Claim claim(long replicaId, Duration duration) {
        Claim claim = new Claim(replicaId, duration);
        Claim before = claims.put(replicaId, claim);
        if (before != null) {
            before.end();
        }
        return claim;
    }

    /** Records a replica ID, in the transaction that appends its changes. */
    void record(long replicaId) {
        database.execute("insert or ignore into identity values (?)", replicaId);
    }

    Set<Long> identities() {
        Set<Long> all = new HashSet<>(database.query("select id from identity", row -> row.getLong(0)));
        all.addAll(created);
        return all;
    }
}
