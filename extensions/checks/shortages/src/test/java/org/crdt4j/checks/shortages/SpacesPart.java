// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import com.zaxxer.hikari.HikariDataSource;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesStats;

/** One space, at a server or at a device. */
class SpacesPart implements Part {

    final Spaces spaces;

    private final Space space;
    private final Runnable closeStore;
    private final boolean isDevice;
    private final AtomicLong heard = new AtomicLong();
    private boolean asksServer;

    private SpacesPart(Spaces spaces, Runnable closeStore, boolean isDevice) {
        this.spaces = spaces;
        this.closeStore = closeStore;
        this.isDevice = isDevice;
        space = spaces.space("team");
        space.set(Content.ELEMENTS).onChange(change -> heard.incrementAndGet());
    }

    SpacesPart(String name, HikariDataSource pool) {
        this(open(name, pool), pool::close, false);
    }

    static SpacesPart server(String name, String url) {
        return new SpacesPart(name, pool(url));
    }

    static SpacesPart onFile(String name, Path file) {
        return new SpacesPart(Spaces.builder(name).store(JdbcStore.file(file)).open(), () -> {}, false);
    }

    static SpacesPart device(String name, Path file, int port) {
        Spaces spaces = Spaces.builder(name)
                .store(JdbcStore.file(file))
                .server(URI.create("ws://127.0.0.1:" + port + EndpointPart.PATH), () -> "ann")
                .open();
        return new SpacesPart(spaces, () -> {}, true);
    }

    /** Returns a pool with the settings that the manual recommends. */
    static HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url + "&socketTimeout=30");
        pool.setMaximumPoolSize(4);
        return pool;
    }

    static Spaces open(String name, HikariDataSource pool) {
        return Spaces.builder(name).store(JdbcStore.of(pool).createSchema()).open();
    }

    /** At a device, the acknowledgements come from its own store and from the server in turns. */
    @Override
    public CompletableFuture<?> write(String element) {
        Runnable change = () -> space.update(transaction -> Content.add(transaction, element));
        asksServer = isDevice && !asksServer;
        return asksServer ? space.sync().confirm(change) : space.confirm(change);
    }

    @Override
    public Content content() {
        return Content.in(space);
    }

    @Override
    public long heard() {
        return heard.get();
    }

    @Override
    public String report() {
        return Reports.of(spaces, spaces.store());
    }

    @Override
    public String figures() {
        return spaces.stats() + (isDevice ? " " + space.sync().status() : "");
    }

    @Override
    public Object answer(String command) {
        return command.equals("is healthy") ? isHealthy(spaces) : Part.super.answer(command);
    }

    static boolean isHealthy(Spaces spaces) {
        SpacesStats stats = spaces.stats();
        return stats.isStoring() && stats.behind() == 0 && stats.unconfirmed() == 0;
    }

    @Override
    public void close() {
        try {
            spaces.close();
        } finally {
            closeStore.run();
        }
    }
}
