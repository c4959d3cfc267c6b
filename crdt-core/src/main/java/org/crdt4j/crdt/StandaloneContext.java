// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.internal.SplitMix;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/** The context of an object outside of a replica. Each object has its own, since the context records what that object has seen. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
final class StandaloneContext implements ReplicaContext {

    /* This class has no serial form. Its annotations make Kryo refuse an object of the application's own type, instead of copying its
     * replica ID. */

    /* One clock serves the process, so of two writes in one millisecond the later one wins, also in different copies. */
    private static final HybridClock SYSTEM_CLOCK = new HybridClock(Clock.systemUTC());
    private static final LongSupplier SYSTEM_TICKER = System::nanoTime;

    private final MutableCausalContext seen;
    private final HybridClock clock;
    private final LongSupplier ticker;

    /* A random replica ID is drawn on first use, since many copies are only read or merged. */
    private @Nullable ReplicaId replica;

    private final boolean isNamed;
    private DeclaredChanges changes = DeclaredChanges.NONE;

    /* The source of event numbers in a SharedContext, or null if this object numbers its events alone. */
    private final @Nullable EventBlocks blocks;

    /** Creates a context with the system clock, and with a random replica ID if none is given. */
    StandaloneContext(@Nullable ReplicaId replica) {
        this(replica, SYSTEM_CLOCK, SYSTEM_TICKER, null);
    }

    StandaloneContext(
            @Nullable ReplicaId replica, HybridClock clock, LongSupplier ticker, @Nullable EventBlocks blocks) {
        this.seen = new MutableCausalContext();
        this.replica = replica;
        this.isNamed = replica != null;
        this.clock = clock;
        this.ticker = ticker;
        this.blocks = blocks;
    }

    /** Returns the context for a copy of an object. It has the clocks of the original, unless the application has implemented its context. */
    static StandaloneContext forCopyOf(Object original, @Nullable ReplicaId replica) {
        StandaloneContext its = of(original);
        return its == null
                ? new StandaloneContext(replica)
                : new StandaloneContext(replica, its.clock, its.ticker, null);
    }

    /** Returns the context of a causal object, unless the application has implemented it. */
    static @Nullable StandaloneContext of(Object object) {
        return object instanceof CausalCrdt<?, ?> causal && causal.replicaContext() instanceof StandaloneContext its
                ? its
                : null;
    }

    /** Returns the replica ID if it was given, and null if it is a random one of this object. */
    @Nullable
    ReplicaId namedReplicaId() {
        return isNamed ? replica : null;
    }

    long wallMillis() {
        return clock.wallMillis();
    }

    /** Takes histories if this context has none. Those of a codec also replace the renames of a serial form. */
    void adopt(DeclaredChanges offered) {
        if (changes.equals(DeclaredChanges.NONE) || (offered.isOfCodec() && !changes.isOfCodec())) {
            changes = offered;
        }
    }

    @Override
    public DeclaredChanges declaredChanges() {
        return changes;
    }

    /** Returns a context that has seen nothing, and shares the replica ID, the clocks and the event numbers with this one. */
    StandaloneContext sibling() {
        return new StandaloneContext(replica, clock, ticker, blocks == null ? null : blocks.sibling());
    }

    @Override
    public ReplicaId replica() {
        if (replica == null) {
            replica = RandomReplicaIds.next();
        }
        return replica;
    }

    @Override
    public MutableCausalContext context() {
        return seen;
    }

    @Override
    public long nextEvent() {
        return blocks == null ? seen.next(replica()) : nextEvents(1);
    }

    @Override
    public long nextEvents(int count) {
        if (blocks == null) {
            return ReplicaContext.super.nextEvents(count);
        }
        int taken = Math.max(1, count);
        long first = blocks.take(seen.max(replica()), taken);
        seen.addInterval(replica(), first, first + taken - 1);
        return first;
    }

    @Override
    public HybridTimestamp nextTimestamp(HybridTimestamp superseded) {
        return clock.nextAfter(superseded);
    }

    @Override
    public long nextTime(long superseded) {
        return clock.nextAfter(superseded);
    }

    @Override
    public long monotonicNanos() {
        return ticker.getAsLong();
    }

    /* A secure generator takes longer than loading a small object, so it only provides the start of a sequence. The monotonic clock
     * separates processes that were restored from one snapshot of their memory. */
    private static final class RandomReplicaIds {

        private static final AtomicLong SEQUENCE =
                new AtomicLong(ReplicaId.random().id());

        static ReplicaId next() {
            return ReplicaId.of(SplitMix.mix(SEQUENCE.addAndGet(SplitMix.GOLDEN)) + SYSTEM_TICKER.getAsLong());
        }
    }
}
