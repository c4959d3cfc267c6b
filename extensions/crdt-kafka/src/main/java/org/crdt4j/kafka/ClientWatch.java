// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.DisconnectException;
import org.jspecify.annotations.Nullable;

/** Knows which producers and admin clients have lost their {@link ClientThread}, and so will never answer. Thread-safe. */
final class ClientWatch {

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int DEEPEST_CAUSE = 20;

    private final Map<Object, ClientThread> threads = Collections.synchronizedMap(new WeakHashMap<>());

    /* A later version of Kafka may name its threads in another way, so a missing thread proves nothing until one of its kind was found. */
    private final Set<String> foundKinds = ConcurrentHashMap.newKeySet();

    /** Creates a client whose constructor starts a thread of some kind. Only the metrics of a client tell its ID. */
    <C> C create(String kind, Supplier<C> constructor, Function<C, Map<MetricName, ? extends Metric>> metrics) {
        ClientThread thread = new ClientThread(kind);
        C client = constructor.get();
        thread.find(metrics.apply(client).keySet().stream()
                .flatMap(name -> name.tags().entrySet().stream())
                .filter(tag -> tag.getKey().equals("client-id"))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(""));
        if (thread.isKnown()) {
            foundKinds.add(kind);
        }
        if (foundKinds.contains(kind)) {
            threads.put(client, thread);
        }
        return client;
    }

    /** Returns whether the thread of a client has ended. */
    boolean hasEnded(Object client) {
        ClientThread thread = threads.get(client);
        return thread != null && (!thread.isKnown() || thread.hasEnded());
    }

    /** Waits for an answer whose timeout the client enforces. If the thread of the client ends, the request fails like a lost connection. */
    <T> T await(Object client, Future<T> answer) throws InterruptedException, ExecutionException {
        while (true) {
            try {
                return await(client, answer, CHECK_NANOS);
            } catch (TimeoutException notYet) { // the client fails the request when its time is over
            }
        }
    }

    /** Like the other form, with a timeout of its own. */
    <T> T await(Object client, Future<T> answer, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        long start = System.nanoTime();
        while (true) {
            long left = nanos - (System.nanoTime() - start);
            try {
                return answer.get(Math.min(left, CHECK_NANOS), TimeUnit.NANOSECONDS);
            } catch (TimeoutException unanswered) {
                if (hasEnded(client)) {
                    throw new ExecutionException(new DisconnectException("the thread of a Kafka client has ended"));
                } else if (left <= CHECK_NANOS) {
                    throw unanswered;
                }
            }
        }
    }

    /** Returns the error that has caused an exception, if there is one, since Kafka's clients wrap some errors. It allocates nothing. */
    static @Nullable Error errorIn(RuntimeException failure) {
        Throwable cause = failure.getCause();
        for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++) {
            if (cause instanceof Error error) {
                return error;
            }
            cause = cause.getCause();
        }
        return null;
    }

    /** Throws the error that has caused an exception, if there is one. */
    static void throwErrorIn(RuntimeException failure) {
        Error error = errorIn(failure);
        if (error != null) {
            throw error;
        }
    }
}
