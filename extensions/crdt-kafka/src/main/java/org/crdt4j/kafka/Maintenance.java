// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.spaces.cache.LifeCycle;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/**
 * Background work: writes bundles for shards that are behind, reopens stale shards, evicts idle ones, closes idle clients,
 * and runs the {@link ShardUpkeep}. Runs in its own thread.
 */
final class Maintenance implements Runnable {

    private static final long PAUSE_MILLIS = 200;
    private static final long EXPIRE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /* The pause between two searches for sample names grows with the number of names, so that their average cost does not. */
    private static final int SAMPLED_NAMES_A_SECOND = 1_000;
    private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long COLLECT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Shards shards;
    private final BundleWriter writer;
    private final Reloads reloads;
    private final SampleNames samples;

    /* the names of the last search for which the pause has not passed yet */
    private long samplingDebt;

    private final Warnings warnings;
    private final Runnable closeIdleClients;
    private final boolean hadEarlierProcess;
    private volatile boolean closed;
    private final Semaphore wanted = new Semaphore(0);
    private long expiredAt = System.nanoTime();
    private long forgottenAt = System.nanoTime();
    private long collectedAt = System.nanoTime();
    private @Nullable Error error;
    final AtomicLong bundles = new AtomicLong();

    /* set by tests */
    volatile Runnable beforeRound = () -> {};

    Maintenance(
            Shards shards,
            BundleWriter writer,
            Reloads reloads,
            SampleNames samples,
            Runnable closeIdleClients,
            boolean hadEarlierProcess,
            Warnings warnings) {
        this.warnings = warnings;
        this.hadEarlierProcess = hadEarlierProcess;
        this.shards = shards;
        this.writer = writer;
        this.reloads = reloads;
        this.samples = samples;
        this.closeIdleClients = closeIdleClients;
    }

    void wake() {
        wanted.release();
    }

    void close() {
        closed = true;
        wake();
    }

    @Override
    public void run() {
        if (hadEarlierProcess) {
            attempt("a transaction of an earlier process cannot be ended", writer::begin);
        }
        while (!closed) {
            beforeRound.run();
            boolean isDone = true;
            for (int partition : shards.partitions(shard -> shard.outbox().isBehind())) {
                Shard shard = shards.peek(partition);
                if (!closed && shard != null) {
                    isDone &= attempt("changes cannot be written", () -> write(shard));
                }
            }
            attempt("a shard cannot be closed after an error", reloads::run);
            attempt("a shard cannot be opened again", shards::reopenStale);
            attempt("shards cannot be closed", shards::trim);
            expire();
            forget();
            collect();
            attempt("idle clients cannot be closed", closeIdleClients);
            throwErrorOfRound();
            await(isDone);
        }
        writer.close();
    }

    /* one bundle a round, so that a busy shard does not hold up the others */
    private void write(Shard shard) {
        if (shard.hasStopped()) {
            bundles.addAndGet(shard.outbox().rescue(writer) ? 1 : 0);
            return;
        }
        shard.outbox().catchUp(writer, shard.inbox);
        bundles.incrementAndGet();
        if (shard.outbox().isBehind()) {
            wake();
        }
    }

    private void expire() {
        if (System.nanoTime() - expiredAt > EXPIRE_NANOS) {
            expiredAt = System.nanoTime();
            shards.forEachOpen(shard -> attempt("changes cannot be checked", shard.outbox()::checkForLostChanges));
            shards.forEachWritable(shard -> attempt("what has expired cannot be removed", shard.replica::expire));
            attempt("sample names cannot be stored", this::storeSamples);
        }
    }

    private void storeSamples() {
        samplingDebt = Math.max(0, samplingDebt - SAMPLED_NAMES_A_SECOND);
        if (samplingDebt == 0) {
            shards.forEachWritable(shard -> samplingDebt += samples.collect(shard));
        }
        samples.send();
    }

    private void forget() {
        if (System.nanoTime() - forgottenAt > FORGET_NANOS) {
            forgottenAt = System.nanoTime();
            shards.forEachWritable(shard -> attempt("old tombstones cannot be dropped", shard.upkeep::runAll));
        }
    }

    /* This also finds the empty objects of the types that do not report their emptiness at once. */
    private void collect() {
        if (System.nanoTime() - collectedAt > COLLECT_NANOS) {
            collectedAt = System.nanoTime();
            shards.forEachWritable(shard ->
                    attempt("empty objects cannot be dropped", () -> LifeCycle.dropEmptyObjects(shard.replica)));
        }
    }

    private boolean attempt(String problem, Runnable task) {
        try {
            task.run();
            return true;
        } catch (RuntimeException failure) {
            if (!closed) {
                warnings.warn(problem, problem + " now; it is tried again", failure);
            }
            return false;
        } catch (Error failure) { // one that recurs must not keep the other steps from running
            error = error == null || Shortage.isCauseOf(error) ? failure : error;
            return false;
        }
    }

    /* The loop of this thread logs or reports it, and pauses for longer each time. */
    private void throwErrorOfRound() {
        Error thrown = error;
        error = null;
        if (thrown != null) {
            throw thrown;
        }
    }

    /* After a failure, always pauses before the retry. */
    private void await(boolean isDone) {
        try {
            if (!isDone) {
                wanted.drainPermits();
            }
            if (!closed && wanted.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                wanted.drainPermits();
            }
        } catch (InterruptedException interruption) { // only close() ends this thread
        }
    }
}
