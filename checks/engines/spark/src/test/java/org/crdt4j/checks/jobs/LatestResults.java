// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;

/** The reader for results of Spark. It keeps the latest result for each job and article, and merges only across jobs. */
final class LatestResults implements Results {

    // snippet: engines-latest
    private final Map<String, Map<String, byte[]>> latest = new ConcurrentHashMap<>();

    @Override
    public void put(String job, String article, byte[] bytes) {
        latest.computeIfAbsent(article, first -> new ConcurrentHashMap<>()).put(job, bytes);
    }

    public long stock(String article) {
        PnCounter total = new PnCounter();
        for (byte[] bytes : latest.getOrDefault(article, Map.of()).values()) {
            Codec.standard().mergeInto(total, bytes);
        }
        return total.value();
    }
    // end
}
