// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Fetches figures from a database in the background, so that meters and health checks never wait for it. Thread-safe.
 *
 * @param <T> the figures
 */
@InternalApi
public final class Sampler<T> implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final long OLDEST_CURRENT_MILLIS = 15_000;

    /**
     * What is known now.
     *
     * @param <T> the figures
     * @param value the last figures, or null if none have been fetched
     * @param age the time since the request for them began, or else since the sampler was created
     * @param failure why the last request has failed, or null if it has not
     */
    @InternalApi
    public record Sample<T>(
            @Nullable T value, Duration age, @Nullable String failure) {

        /** {@return whether the database has answered the last request, and that was a short while ago} */
        public boolean isCurrent() {
            return failure == null && age.toMillis() < OLDEST_CURRENT_MILLIS;
        }

        /** {@return one of the figures, or NaN if there are none} */
        public double figure(ToDoubleFunction<? super T> part) {
            return value == null ? Double.NaN : part.applyAsDouble(value);
        }
    }

    private final Supplier<T> source;

    /* These are guarded by this. */
    private @Nullable Workers thread;
    private boolean isClosed;
    private @Nullable T value;
    private long askedAt = System.nanoTime();
    private @Nullable String failure;

    /** Creates a sampler that fetches nothing by itself until it is started. */
    public Sampler(Supplier<T> source) {
        this.source = source;
    }

    /** Begins to fetch the figures every few seconds, and returns this sampler. A further call has no effect. */
    public synchronized Sampler<T> start() {
        if (thread == null && !isClosed) {
            Workers pool = new Workers("crdt4j-figures", 1, new ThreadFailure("the figures", "Restart the process"));
            thread = pool;
            pool.repeatPaced("fetching", Duration.ZERO, PAUSE, () -> {
                tryToFetch();
                return PAUSE.toNanos();
            });
        }
        return this;
    }

    /** Fetches the figures on the calling thread. A failure only goes into the sample. */
    public void tryToFetch() {
        try {
            T unused = fetch();
        } catch (RuntimeException | Error inTheSample) {
            // The next request may succeed.
        }
    }

    /** Fetches the figures on the calling thread, keeps them and returns them. */
    public T fetch() {
        long start = System.nanoTime();
        try {
            T fetched = source.get();
            keep(start, fetched, null);
            return fetched;
        } catch (RuntimeException | Error thrown) {
            keep(start, null, String.valueOf(thrown.getMessage()));
            throw thrown;
        }
    }

    private synchronized void keep(long start, @Nullable T fetched, @Nullable String newFailure) {
        if (start - askedAt >= 0) { // otherwise a later request has overtaken this one
            failure = newFailure;
            if (fetched != null) {
                value = fetched;
                askedAt = start;
            }
        }
    }

    /** {@return what is known, without waiting} */
    public synchronized Sample<T> sample() {
        return new Sample<>(value, Duration.ofNanos(System.nanoTime() - askedAt), failure);
    }

    /** Stops fetching. It does not wait for a request that is under way. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (thread != null) {
            thread.close();
        }
    }
}
