// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.spaces.cache.LifeCycle;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.Generation;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.rights.StrandedRights;
import org.crdt4j.spaces.rights.Unclaimed;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;

/** A loaded space of a process in the {@link ServerRole}. It writes under the replica ID of the lease, and lets objects expire. Thread-safe. */
final class ServerSpace extends LoadedSpace {

    private final StrandedRights strandedRights;

    ServerSpace(String name, Context context, StrandedRights strandedRights) {
        super(name, builder(name, context), context);
        this.strandedRights = strandedRights;
    }

    private static ReplicaBuilder builder(String name, Context context) {
        Settings settings = context.settings();
        ReplicaBuilder builder = settings.replica(name, context.wiring().servesClients() ? RECENT_EVENT_BYTES : 0);
        return settings.keepsEmptyObjects() ? builder.retention(ChronoUnit.FOREVER.getDuration()) : builder;
    }

    @Override
    protected Generation generationOf(Store.Head first) {
        return Generation.of(context.store(), name(), first);
    }

    @Override
    protected ReplicaId replicaId(ReplicaId leased) {
        return leased;
    }

    @Override
    protected boolean inheritsReplicaId() {
        return true;
    }

    @Override
    protected void loaded() {
        ReplicaHost.of(replica()).housekeeping().setRightsRule(new Unclaimed(false));
        strandedRights.check(this);
    }

    /* Otherwise a signal makes this process load the space when another one needs its rights. */
    @Override
    protected boolean staysWhenIdle() {
        return LifeCycle.hasOwnRights(replica()) && context.store().missesSignals();
    }

    @Override
    protected List<byte[]> toStore(List<byte[]> run) {
        return ReplicaHost.of(replica()).log().join(run);
    }

    @Override
    protected boolean hasAllChanges() {
        return !isBehind() && !isStale();
    }
}
