// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.snapshot.SnapshotSource;
import org.crdt4j.spaces.snapshot.TemporaryReplicas;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of a device, which keep its {@link UnsentPushes} as they were made. They are always made from the log, because the copy in
 * memory may be ahead of it by changes that the device has not sent yet.
 */
final class DeviceSnapshots implements SnapshotSource {

    private final Client client;
    private final TemporaryReplicas copies;

    DeviceSnapshots(Client client) {
        this.client = client;
        copies = new TemporaryReplicas(client.spaces.settings());
    }

    /* A snapshot would have to keep the unsent changes. The client asks again when it has sent everything. */
    @Override
    public boolean isPutOff(String space, long logBytes) {
        return hasUnsent(space) && logBytes < DeviceLog.UNSENT_BYTES;
    }

    @Override
    public @Nullable Plan plan(String space, LogRead whole) {
        int generation = whole.head.generation();
        VersionVector confirmed = confirmed(space, generation);
        UnsentPushes unsent = UnsentPushes.of(client.spaces.settings(), space, whole, confirmed);
        if (unsent != null && unsent.areMostOfTheLog() && hasUnsent(space)) {
            return null;
        }
        /* Events that were withdrawn since the read may count as confirmed by now, but the read has their refused content. */
        if (new LogRead(client.spaces.deviceStore(), space, whole.head.position()).hasReplacements()) {
            return null;
        }
        CausalContext returned = unsent == null ? CausalContext.empty() : unsent.returned;
        if (!ReturnedEntries.update(client.spaces.deviceStore(), space, generation, returned, confirmed)) {
            return null;
        }
        if (unsent != null) {
            return new Plan(whole.head, unsent::snapshot);
        }
        UnsentNotes.write(client, space, whole);
        return new Plan(whole.head, compaction -> copies.stateOf(space, whole, compaction));
    }

    /* Returns the events that a server has confirmed for some generation of a space on this device, to this program or to another one. */
    private VersionVector confirmed(String space, int generation) {
        VersionVector stored = client.tracks.stored(space, generation).signed().version();
        Track track = client.tracks.byName.get(space);
        Cursor known = track == null ? Cursor.NONE : track.cursor;
        return known.generation() == generation ? stored.join(known.signed().version()) : stored;
    }

    private boolean hasUnsent(String space) {
        Track track = client.tracks.byName.get(space);
        return track != null && track.hasUnsent();
    }
}
