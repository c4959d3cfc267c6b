// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.Revival;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalInternals;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.map.MultiMap;
import org.crdt4j.replica.listen.Listeners;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.LocalReplicaId;
import org.crdt4j.replica.write.ObjectLookup;
import org.crdt4j.replica.write.Updates;
import org.jspecify.annotations.Nullable;

/** Carries out a {@link Verdict}: changes the object, and writes the notes of that change in the same event. */
final class Reviver {

    private final LocalReplicaId replicaId;
    private final OwnWrites own;
    private final Updates updates;
    private final ObjectLookup lookup;
    private final Listeners listeners;
    private final ExpiryLog log;

    Reviver(
            LocalReplicaId replicaId,
            OwnWrites own,
            Updates updates,
            ObjectLookup lookup,
            Listeners listeners,
            ExpiryLog log) {
        this.replicaId = replicaId;
        this.own = own;
        this.updates = updates;
        this.lookup = lookup;
        this.listeners = listeners;
        this.log = log;
    }

    /** Acts on all notes of an object. The entry is null if the replica does not have the object. */
    void act(String name, int type, @Nullable DottedEntry<?, ?, ?> entry, List<Note> notes, Before before) {
        Verdict verdict = new Verdict(notes, seenByExpiries(notes, before), before, replicaId.id(), own);
        if (entry != null) {
            revive(entry, verdict, before);
        } else if (verdict.hasNews()) {
            Revival report = verdict.revival(VersionVector.empty(), false);
            LongFunction<ExpiryLog.Entries> written = event -> log.revival(name, type, report.made(), event);
            log.write(written.apply(replicaId.lastEvent() + written.apply(1).size()));
        }
    }

    /* After an unnoticed restore, the version of a peer has other events under the numbers of unconfirmed ones. The journal does not have
     * every confirmation, so that doubt does not apply to a deletion that was received before the restart. */
    private VersionVector seenByExpiries(List<Note> notes, Before before) {
        return !before.isRecovered() && own.isUnconfirmedIn(before.clock())
                ? VersionVector.empty()
                : log.seenBy(
                        notes.stream().filter(note -> !before.reflects(note)).toList());
    }

    private <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void revive(
            DottedEntry<T, S, C> entry, Verdict verdict, Before before) {
        S present = entry.hold(CausalCrdt::frozenStore);
        @SuppressWarnings("unchecked") // it is an earlier store of this object
        S earlier = before.store() == null ? present.bottom() : (S) before.store();

        /* If the concurrent change is gone too, the application has seen it and has deleted the object. */
        boolean isConcurrent = verdict.isConcurrent();
        boolean restores = isConcurrent && !(entry.hold(CausalInternals::hasNoContent) && verdict.lacksMore(present));
        Supplier<Revival> revivals = () -> verdict.revival(entry.clock().vector(), restores);

        /* The notes are written first, and list the dots of the change. Trial runs find how many notes there are, and then those dots. */
        Revival trial = revivals.get();
        boolean changes = tryOut(present, earlier, trial, replicaId.lastEvent());
        boolean declines = isConcurrent && !restores; // an empty note keeps a restart from deciding otherwise
        if (!changes && !declines && !verdict.hasNews()) {
            return;
        }
        int type = ExpiryLog.typeOf(entry);
        long lastNote = replicaId.lastEvent()
                + log.revival(entry.name(), type, trial.made(), 1).size();
        trial = revivals.get();
        tryOut(present, earlier, trial, lastNote);
        ExpiryLog.Entries notes = log.revival(entry.name(), type, trial.made(), changes ? lastNote + 1 : lastNote);
        commit(entry, notes, live -> {
            listeners.changesAreLocal(false); // an editor has not made these changes, and has to show them
            CausalInternals.revive(live, earlier, revivals.get());
        });
    }

    /* runs a revival whose events follow a given number, without changing anything; returns whether it would change the object */
    private <S extends DotStore<S>> boolean tryOut(S present, S earlier, Revival revival, long lastEvent) {
        long[] last = {lastEvent};
        RepairDots events = new RepairDots(() -> new Dot(replicaId.id(), ++last[0]));
        present.revived(earlier, revival, events);
        return events.count() > 0;
    }

    private <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void commit(
            DottedEntry<T, S, C> entry, ExpiryLog.Entries notes, Consumer<T> change) {
        try {
            updates.update(lookup.begin(), draft -> {
                notes.forEachPage((page, mutator) -> draft.update(page, MultiMap.<String, String>type(), mutator));
                draft.update(entry.name(), entry.type(), change);
            });
        } catch (LimitExceededException largerThanAMessage) { // only the change of a single object can travel in pieces
            log.write(notes);
            updates.update(entry, change);
        }
    }
}
