// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.runtime;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Storage;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.replica.host.HostSettings;
import org.crdt4j.spaces.replica.host.HostedTwins;
import org.jspecify.annotations.Nullable;

/**
 * The options of open spaces.
 *
 * @param history how long revisions are kept; zero turns the history off, and null leaves the choice to the store
 */
public record Settings(
        String name,
        boolean isClient,
        boolean keepsEmptyObjects,
        HeapBudget budget,
        Duration idle,
        Duration lease,
        Duration poll,
        Duration patience,
        Consumer<? super LostChangesException> onLost,
        boolean reclaimsRights,
        List<String> takenOverPrefixes,
        @Nullable Duration history,
        Codec codec,
        ForeignClasses foreignClasses,
        HostedTwins twins,
        List<Consumer<ReplicaBuilder>> configurations) {

    /* by default, each replica would create a generator */
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns the builder of a short-lived copy of a space. */
    public ReplicaBuilder replica(String space) {
        return HostSettings.copy(replica(space, 0));
    }

    /** Like {@link #replica(String)}, with a type that takes the place of the registered one with the same name. */
    public ReplicaBuilder replicaWith(String space, CrdtType<?, ?, ?> substitute) {
        return HostSettings.copy(
                configure(Replica.builder(PrintableText.escape(space)).type(substitute), 0));
    }

    /** Returns the builder of the replica of a loaded space. It has a random replica ID until it resumes that of a lease. */
    public ReplicaBuilder replica(String space, int recentEventBytes) {
        return configure(Replica.builder(PrintableText.escape(space)), recentEventBytes);
    }

    private ReplicaBuilder configure(ReplicaBuilder named, int recentEventBytes) {
        ReplicaBuilder builder = HostSettings.withReplicaIds(named.codec(codec), Settings::newReplicaId);
        HostSettings.share(builder, foreignClasses);
        twins.adopt(builder);
        builder.recentEventBytes(recentEventBytes);
        configurations.forEach(each -> each.accept(builder));
        return HostSettings.hosted(isClient ? HostSettings.ofClient(builder) : builder)
                .storage(Storage.none())
                .parts()
                .id(newReplicaId());
    }

    private static ReplicaId newReplicaId() {
        return ReplicaId.of(RANDOM.nextLong());
    }
}
