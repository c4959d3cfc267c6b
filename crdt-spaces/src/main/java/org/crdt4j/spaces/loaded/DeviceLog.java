// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.OwnChanges;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.Withdrawal;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * All messages of a space on a device, including those that are not stored yet. It lets the client withdraw events that a server has refused.
 * The caller holds the lock of the space's replica while it creates and uses an instance.
 */
public final class DeviceLog {

    /** Up to this size a device keeps its unsent changes as they were made, even if most of their content was overwritten. */
    public static final long UNSENT_BYTES = 16 << 20;

    private final LoadedSpace loaded;
    private final Withdrawal withdrawal;
    private final List<byte[]> snapshot;
    private final List<byte[]> changes = new ArrayList<>();
    private final List<byte[]> replacements = new ArrayList<>();

    public DeviceLog(Store store, LoadedSpace loaded) {
        this.loaded = loaded;
        withdrawal = Withdrawal.of(loaded.replica());
        Unconfirmed.Batch open = loaded.unconfirmed.batch(); // first, since it may be stored meanwhile
        Store.Log log = store.read(loaded.name(), 0);
        Store.Snapshot state = log.snapshot();
        snapshot = state == null ? List.of() : Entries.unpack(state.data());
        log.entries().forEach(entry -> add(entry.author(), Entries.unpack(entry.data())));
        if (open != null) {
            open.runs().forEach(run -> add(run.author(), run.messages()));
        }
    }

    private void add(@Nullable String author, List<byte[]> messages) {
        (LogRead.REPLACEMENTS.equals(author) ? replacements : changes).addAll(messages);
    }

    /** Returns the messages without the content of withdrawn events. Those of the snapshot are included, since it may end with unsent pushes. */
    public List<byte[]> changes() {
        return withdrawal.replacing(replacements).apply(asWritten());
    }

    /** Returns what tells the changes of the user from the content around them. It can still be used after the store has deleted the space. */
    public OwnChanges.Sources sources(Settings settings, List<byte[]> notes) {
        return new OwnChanges.Sources(
                withdrawal.replacing(replacements).apply(asWritten()), notes, settings.replica(loaded.name()));
    }

    private List<byte[]> asWritten() {
        return Stream.concat(snapshot.stream(), changes.stream()).toList();
    }

    /** Finds the pushes of some refused events and of those that depend on them; empty if the log no longer has the unsent ones singly. */
    public Optional<Withdrawal.Plan> plan(CausalContext unsent, List<CausalContext> refused, boolean areSentLater) {
        return withdrawal.plan(withdrawal.replacing(replacements).apply(asWritten()), unsent, refused, areSentLater);
    }

    /** Makes the changes of a plan again under new identities, except those of some events, and changes nothing. Empty if their types cannot do that. */
    public Optional<List<Withdrawal.Repetition>> repeat(
            Withdrawal.Plan plan, CausalContext givenUp, Settings settings, Supplier<ReplicaId> identities) {
        try (Replica empty = settings.replica(loaded.name()).open()) {
            return withdrawal.repeat(plan, givenUp, changes(), empty, identities);
        }
    }

    /** Takes the events of a plan out of the space, and has the store record that. */
    public void withdraw(Withdrawal.Plan plan, Settings settings) {
        replacements.addAll(plan.replacements());
        long unused = loaded.unconfirmed.receive(LogRead.REPLACEMENTS, log -> {
            rewind(settings);
            log.addAll(plan.replacements());
        });
    }

    /** Like the other form, and stores the pushes that repeat the changes in the same commit. No reader sees the space without them. */
    public void withdraw(Withdrawal.Plan plan, List<byte[]> repetitions, Settings settings) {
        changes.addAll(repetitions);
        withdraw(plan, settings);
        boolean unused = loaded.addMessages(stored -> {
            ReplicaLog.of(loaded.replica())
                    .replay(repetitions); // the objects have them already, but the version does not
            stored.addAll(repetitions);
        });
    }

    /** Takes all events that the log has replacements for out of the space. */
    void rewind(Settings settings) {
        try (Replica empty = settings.replica(loaded.name()).open()) {
            withdrawal.apply(asWritten(), replacements, empty);
        }
    }
}
