// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.InstantSource;
import org.crdt4j.events.Lateness;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;

/** One instance of the service for many shops, with its pool and its spaces. */
record Instance(HikariDataSource pool, Spaces spaces, Shops shops) implements AutoCloseable {

    static final Checkout.Times TIMES = new Checkout.Times(Lateness.of(ofHours(1)), ofHours(2), ofDays(1), ofDays(30));

    static Instance open(String url, InstantSource clock) throws SQLException {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(6);
        pool.setConnectionTimeout(10_000);
        Spaces spaces = Spaces.builder("shops")
                .store(JdbcStore.of(pool).createSchema())
                .replicas(replica -> replica.time(clock))
                .open();
        return new Instance(pool, spaces, new Shops(spaces, pool, TIMES, ofMinutes(10), clock));
    }

    @Override
    public void close() {
        try (pool;
                spaces) {
            shops.close();
        }
    }
}
