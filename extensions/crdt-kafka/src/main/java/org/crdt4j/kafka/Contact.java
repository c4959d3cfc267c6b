// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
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

    /* The client fails a request in half of this time, unless an error has made it lose that request. */
    private static final long LOST_NANOS = TimeUnit.MILLISECONDS.toNanos(2L * Clients.ATTEMPT_MILLIS);

    private record Request(Admin client, Future<?> answer) {}

    private final RenewedClient<Admin> admin;
    private final String topic;
    private volatile @Nullable Request last;
    private volatile long askedAt = System.nanoTime() - PAUSE_NANOS;
    private volatile @Nullable Long unansweredSince;

    Contact(RenewedClient<Admin> admin, String topic) {
        this.admin = admin;
        this.topic = topic;
    }

    /** Sends a request if one is due. It does not wait. Only one thread may call it. */
    void probe(Set<TopicPartition> open) {
        long now = System.nanoTime();
        Admin client = admin.get();
        Request before = last;
        boolean isAsking = before != null && before.client.equals(client) && !before.answer.isDone();
        if (now - askedAt < (isAsking ? LOST_NANOS : PAUSE_NANOS)) {
            return;
        }
        askedAt = now;
        if (unansweredSince == null) {
            unansweredSince = now;
        }
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        (open.isEmpty() ? Set.of(new TopicPartition(topic, 0)) : open)
                .forEach(log -> request.put(log, OffsetSpec.latest()));
        Future<?> answer = client.listOffsets(request, new ListOffsetsOptions().timeoutMs(Clients.ATTEMPT_MILLIS))
                .all()
                .whenComplete((offsets, failure) -> {
                    if (failure == null) {
                        unansweredSince = null;
                    }
                });
        last = new Request(client, answer);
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
