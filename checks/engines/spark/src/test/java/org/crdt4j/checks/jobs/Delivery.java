// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;

/** A result that a job has sent. The jobs write these as lines, so that a test can give the same ones to different readers. */
record Delivery(String job, long batch, String article, String base64) {

    /** Describes a result that was sent without the ID of its batch. */
    static Delivery of(String job, String article, byte[] bytes) {
        return of(job, 0, article, bytes);
    }

    static Delivery of(String job, long batch, String article, byte[] bytes) {
        return new Delivery(job, batch, article, Base64.getEncoder().encodeToString(bytes));
    }

    static Delivery parse(String line) {
        String[] parts = line.split(" ", 4);
        return new Delivery(parts[0], Long.parseLong(parts[1]), parts[3], parts[2]);
    }

    String line() {
        return job + " " + batch + " " + base64 + " " + article;
    }

    Delivery underTheName(String other) {
        return new Delivery(other, batch, article, base64);
    }

    byte[] bytes() {
        return Base64.getDecoder().decode(base64);
    }

    /** Returns the totals of a reader that merges every result, in the form of {@link RecordedOrders#trueStock}. */
    static List<String> mergingAll(List<Delivery> deliveries) {
        Map<String, PnCounter> totals = new HashMap<>();
        for (Delivery each : deliveries) {
            Codec.standard().mergeInto(totals.computeIfAbsent(each.article, first -> new PnCounter()), each.bytes());
        }
        return totals.entrySet().stream()
                .map(total -> total.getKey() + " " + total.getValue().value())
                .sorted()
                .toList();
    }

    /** Returns the totals of {@link LatestResults}, in the same form. */
    static List<String> keepingTheLatest(List<Delivery> deliveries) {
        LatestResults reader = new LatestResults();
        deliveries.forEach(each -> reader.put(each.job, each.article, each.bytes()));
        return deliveries.stream()
                .map(Delivery::article)
                .distinct()
                .map(article -> article + " " + reader.stock(article))
                .sorted()
                .toList();
    }
}
