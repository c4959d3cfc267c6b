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
 * The identities of a file. The caller has the database to itself.
 *
 * <p>Android may restore a backup at any start, and does not say so. Others may then know later events of an identity than the file has. So each
 * opening starts with a new identity, and gives out an earlier one only to a caller that names it. The file has the identities that have
 * appended changes, since a client has to recognise their events when its user signs in. Who holds an identity is only in memory.
 */
final class Pool {

    /** One holder of an identity. */
    static final class Claim {
        final long identity;
        private final Duration duration;
        private long renewedNanos = System.nanoTime();
        private boolean hasEnded;

        private Claim(long identity, Duration duration) {
            this.identity = identity;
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

    /* the last claim of each identity that has had one since the file was opened */
    private final Map<Long, Claim> claims = new LinkedHashMap<>();
    private final Set<Long> created = new HashSet<>();

    Pool(Database database, SecureRandom random) {
        this.database = database;
        this.random = random;
    }

    Claim takeAny(Duration duration) {
        for (Claim claim : claims.values()) {
            if (created.contains(claim.identity) && (claim.hasEnded || claim.hasExpired())) {
                return claim(claim.identity, duration);
            }
        }
        long identity = random.nextLong() | 1;
        created.add(identity);
        return claim(identity, duration);
    }

    Optional<Claim> take(long identity, Duration duration, boolean takesExpired) {
        Claim last = claims.get(identity);
        boolean isFree = last == null
                ? database.number("select count(*) from identity where id = ?", identity) > 0
                : last.hasEnded || (takesExpired && last.hasExpired());
        return isFree ? Optional.of(claim(identity, duration)) : Optional.empty();
    }

    private Claim claim(long identity, Duration duration) {
        Claim claim = new Claim(identity, duration);
        Claim before = claims.put(identity, claim);
        if (before != null) {
            before.end();
        }
        return claim;
    }

    /** Records an identity, in the transaction that appends its changes. */
    void record(long identity) {
        database.execute("insert or ignore into identity values (?)", identity);
    }

    Set<Long> identities() {
        Set<Long> all = new HashSet<>(database.query("select id from identity", row -> row.getLong(0)));
        all.addAll(created);
        return all;
    }
}
