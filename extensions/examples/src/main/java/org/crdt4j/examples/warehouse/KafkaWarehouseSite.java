// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.examples.fleet.Site;
import org.crdt4j.examples.fleet.SiteNetwork;
import org.crdt4j.examples.fleet.SiteServer;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Transaction;

/** The site of one sales region whose books are on Kafka. */
public final class KafkaWarehouseSite implements Site, SiteNetwork, Books {

    private static final int SHARDS = 8;

    private final KafkaObjects objects;
    private final WarehouseRegion warehouse;
    private boolean isCut;

    KafkaWarehouseSite(String label, String bootstrap, String topics) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", bootstrap);
        objects = KafkaObjects.builder(topics, properties)
                .instance(label)
                .codec(WarehouseRegion.CODEC)
                .shards(SHARDS)
                .together(object -> object.substring(object.indexOf('/') + 1)) // both books of an article
                .open();
        warehouse = new WarehouseRegion(this);
    }

    /**
     * Runs a region as a process.
     *
     * @param arguments its label, the directory of its files, where the broker is, and how the names of the topics begin
     * @throws IOException if standard input or output breaks
     */
    public static void main(String[] arguments) throws IOException {
        SiteServer.main(arguments, label -> new KafkaWarehouseSite(label, arguments[2], arguments[3]));
    }

    @Override
    public ReplicaObjects objects() {
        return objects;
    }

    @Override
    public void update(String sku, Consumer<? super Transaction> changes) {
        objects.update("stock/" + sku, changes);
    }

    @Override
    public SiteNetwork network() {
        return this;
    }

    @Override
    public void accept(List<String> fields) {
        warehouse.book(Long.parseLong(fields.get(0)), fields.get(1), fields.get(2), Long.parseLong(fields.get(3)));
    }

    /* while there is no broker, customers need not wait for it */
    @Override
    public void acceptAll(List<List<String>> events) {
        CompletableFuture<Void> confirmed = objects.confirm(() -> events.forEach(this::accept));
        if (!isCut) {
            confirmed.join();
        }
    }

    @Override
    public List<String> answer(String question, List<String> fields) {
        List<String> answer = WarehouseSite.answer(warehouse, question, fields);
        if (!isCut) {
            confirmAll();
        }
        return answer;
    }

    /* every shard has some article */
    private void confirmAll() {
        objects.confirm(warehouse::oversold).join();
    }

    @Override
    public void write(Path directory) throws IOException {
        RegionFiles.write(warehouse, directory);
    }

    @Override
    public String start(String advertised, List<String> peers) {
        return advertised;
    }

    @Override
    public void cut(List<String> names) {
        isCut = true;
    }

    @Override
    public void heal() {
        isCut = false;
        confirmAll();
    }

    @Override
    public String version() {
        warehouse.oversold(); // opens all shards
        return objects.version().toText();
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
        objects.close();
    }
}
