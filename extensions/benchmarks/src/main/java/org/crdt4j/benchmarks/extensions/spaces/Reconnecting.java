// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;

/** A client with many spaces, three of which have changed, meets its server after both have restarted. */
final class Reconnecting {

    private Reconnecting() {}

    static JsonArray measure(int count) {
        List<String> names =
                IntStream.range(0, count).mapToObj(index -> "list/" + index).toList();
        List<String> changed = List.of(names.get(1), names.get(count / 2), names.get(count - 1));
        Store database = new MemoryStore();
        Store file = new MemoryStore();
        increment(database, names);
        try (Server server = new Server(database);
                Spaces client = Server.client(file, server.network())) {
            names.stream()
                    .map(name -> client.space(name).sync().synced())
                    .toList()
                    .forEach(synced -> synced.join());
        }
        increment(database, changed);

        try (Server server = new Server(database)) {
            CountingNetwork network = new CountingNetwork(server.network());
            try (Spaces client = Server.client(file, network)) {
                names.forEach(name -> Server.awaitStored(client.space(name)));
                long loads = client.stats().loads() + server.spaces.stats().loads();
                JsonArray entries = new JsonArray();
                entries.add(Results.entry("clients-reconnect", count, "OURS", network.up.get() + network.down.get()));
                entries.add(Results.count("clients-loads", count, "OURS", loads));
                if (changed.stream()
                        .anyMatch(name -> client.space(name).counter("n").value() != 2)) {
                    throw new IllegalStateException("the client has missed a change");
                }
                return entries;
            }
        }
    }

    private static void increment(Store store, List<String> names) {
        try (Spaces spaces = Spaces.builder("writer").store(store).open()) {
            names.forEach(name -> spaces.space(name).counter("n").increment());
        }
    }
}
