// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class CachedSettings {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").open()) {
            // snippet: listen-to-a-map
            ReplicatedMap<String, String> settings = replica.map("settings");
            Map<String, String> cache = new ConcurrentHashMap<>();
            settings.onChange(cache::putAll, event -> {
                var change = event.change();
                change.added().forEach((key, it) -> cache.put(key, it.after().orElseThrow()));
                change.updated().forEach((key, it) -> cache.put(key, it.after().orElseThrow()));
                change.removed().keySet().forEach(cache::remove);
            });
            // end
            settings.putAll(Map.of("theme", "light", "beta", "on"));
            settings.put("theme", "dark");
            settings.remove("beta");
            IO.println(cache); // prints {theme=dark}
        }
    }
}
