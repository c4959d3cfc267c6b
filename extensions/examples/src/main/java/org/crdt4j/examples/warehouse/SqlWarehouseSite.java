// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.examples.console.SqlDatabase;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.examples.fleet.Site;
import org.crdt4j.examples.fleet.SiteNetwork;
import org.crdt4j.examples.fleet.SiteServer;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceChange;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;

/** The site of one sales region whose books are in a database: a space for each article, and one for the shop. All regions write to all. */
public final class SqlWarehouseSite implements Site, SiteNetwork, Books {

    private static final int PAGE = 1_000;

    private final Spaces spaces;
    private final String prefix;
    private final WarehouseRegion warehouse;

    /* how far the changes of all spaces have been followed, and the last one with the prefix */
    private long followed;
    private long latest;

    SqlWarehouseSite(String label, Store store, String prefix) {
        this.prefix = prefix;
        spaces = Spaces.builder(label)
                .store(store)
                .codec(WarehouseRegion.CODEC)
                .pollEvery(Duration.ofMillis(200)) // SQLite does not notify other processes
                .open();
        warehouse = new WarehouseRegion(this);
    }

    /**
     * Runs a region as a process.
     *
     * @param arguments its label, the directory of its files, the URL of the database, and how the names of the spaces begin
     * @throws IOException if standard input or output breaks
     * @throws UsageException if the URL is wrong
     */
    public static void main(String[] arguments) throws IOException, UsageException {
        try (SqlDatabase database = SqlDatabase.at(arguments[2])) {
            SiteServer.main(arguments, label -> new SqlWarehouseSite(label, database.store(), arguments[3]));
        }
    }

    @Override
    public Space objects() {
        return spaces.space(prefix + "shop");
    }

    @Override
    public Space objectsOf(String sku) {
        return spaces.space(prefix + "article/" + sku);
    }

    @Override
    public void update(String sku, Consumer<? super Transaction> changes) {
        objectsOf(sku).update(changes);
    }

    @Override
    public void accept(List<String> fields) {
        warehouse.book(Long.parseLong(fields.get(0)), fields.get(1), fields.get(2), Long.parseLong(fields.get(3)));
    }

    /* The events of a region that is killed before it answers are delivered again. */
    @Override
    public void acceptAll(List<List<String>> events) {
        objects().confirm(() -> events.forEach(this::accept)).join();
    }

    @Override
    public List<String> answer(String question, List<String> fields) {
        List<String> answer = new ArrayList<>();
        objects()
                .confirm(() -> answer.addAll(WarehouseSite.answer(warehouse, question, fields)))
                .join();
        return answer;
    }

    @Override
    public void write(Path directory) throws IOException {
        RegionFiles.write(warehouse, directory);
    }

    @Override
    public SiteNetwork network() {
        return this;
    }

    @Override
    public String start(String advertised, List<String> peers) {
        return advertised;
    }

    @Override
    public void cut(List<String> names) {
        throw new UnsupportedOperationException("regions in a database have no links to cut");
    }

    @Override
    public void heal() {}

    /* The loaded spaces have all changes that were reported, and the others are read when they are used. */
    @Override
    public String version() {
        List<SpaceChange> page;
        do {
            page = spaces.changes(followed, PAGE);
            for (SpaceChange change : page) {
                followed = change.position();
                latest = change.space().startsWith(prefix) ? followed : latest;
            }
        } while (!page.isEmpty());
        return Long.toString(latest);
    }

    @Override
    public long bytesSent() {
        return 0;
    }

    @Override
    public int peersKnown() {
        return 0;
    }

    @Override
    public void close() {
        spaces.close();
    }
}
