// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Asks the leaders of the open shards for a sign of life, since a consumer cannot tell an outage from a quiet topic. Thread-safe. */
final class Contact {

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /* An answer that takes less is not reported. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Admin admin;
    private final String topic;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile long askedAt = System.nanoTime() - PAUSE_NANOS;
    private volatile @Nullable Long unansweredSince;

    Contact(Admin admin, String topic) {
        this.admin = admin;
        this.topic = topic;
    }

    /** Sends a request if one is due. It does not wait. */
    void probe(Set<TopicPartition> open) {
        long now = System.nanoTime();
        if (now - askedAt < PAUSE_NANOS || isAsking.getAndSet(true)) {
            return;
        }
        askedAt = now;
        if (unansweredSince == null) {
            unansweredSince = now;
        }
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        (open.isEmpty() ? Set.of(new TopicPartition(topic, 0)) : open)
                .forEach(log -> request.put(log, OffsetSpec.latest()));
        var unused = admin.listOffsets(request, new ListOffsetsOptions().timeoutMs(Clients.ATTEMPT_MILLIS))
                .all()
                .whenComplete((offsets, failure) -> {
                    if (failure == null) {
                        unansweredSince = null;
                    }
                    isAsking.set(false);
                });
    }

    /** Returns for how long there has been no answer, or zero. */
    Duration unreachableFor() {
        Long since = unansweredSince;
        long nanos = since == null ? 0 : System.nanoTime() - since;
        return nanos < SLOW_NANOS ? Duration.ZERO : Duration.ofNanos(nanos);
    }

    boolean isUnreachable() {
        return !unreachableFor().isZero();
    }
}
