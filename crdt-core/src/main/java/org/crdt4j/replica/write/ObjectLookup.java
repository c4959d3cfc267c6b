// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.internal.CallSize;
import org.crdt4j.replica.store.Attachments;
import org.crdt4j.replica.store.LocalReplicaId;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.ReplicaSettings;
import org.crdt4j.replica.store.ValueChecks;
import org.crdt4j.replica.unreadable.UnreadableObjects;
import org.jspecify.annotations.Nullable;

/** Finds the object that the application means by a name and a type, for a handle or a transaction. Guarded by the replica's lock. */
public final class ObjectLookup {

    private final ReplicaSettings settings;
    private final LocalReplicaId replicaId;
    private final ObjectStore objects;
    private final ValueChecks valueChecks;
    private final UnreadableObjects unreadable;

    /* null until a handle asks for it */
    private volatile @Nullable Attachments attachments;

    public ObjectLookup(
            ReplicaSettings settings,
            LocalReplicaId replicaId,
            ObjectStore objects,
            ValueChecks valueChecks,
            UnreadableObjects unreadable) {
        this.settings = settings;
        this.replicaId = replicaId;
        this.objects = objects;
        this.valueChecks = valueChecks;
        this.unreadable = unreadable;
    }

    /** Returns an object. One that does not exist yet is prepared, and added with its first event; its name must not have another type. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> entry(
            String object, CrdtType<T, D, C> type) {
        if (!exists(object, type)) {
            objects.find(object).ifPresent(other -> other.checkType(type));
        }
        return entryOrRival(object, type);
    }

    /** Like {@link #entry}, for an object that a peer has created, perhaps beside one of another type. */
    <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> entryOrRival(
            String object, CrdtType<T, D, C> type) {
        ObjectEntry<?, ?, ?> present = objects.get(object, type.name());
        if (present == null) {
            ObjectEntry<T, D, C> entry = objects.prepare(object, type);
            objects.observe(entry);
            return entry;
        }
        return unreadable.read(present).as(type);
    }

    boolean exists(String object, CrdtType<?, ?, ?> type) {
        return objects.get(object, type.name()) != null;
    }

    /** Records a type that is used. Returns whether objects may have become readable. Needs no lock. */
    public boolean isNewTo(CrdtType<?, ?, ?> type) {
        return unreadable.isNewTo(type);
    }

    /** Reads the objects whose types are known by now. */
    public void readAll() {
        unreadable.readAll();
    }

    /** Returns the checks for the values that one call writes to an object. Needs no lock. */
    public Admission admission(String object) {
        return admission(object, new CallSize());
    }

    Admission admission(String object, IntConsumer admitted) {
        return new Admission(settings.codec().plain(), settings.clock(), replicaId.id(), object, admitted);
    }

    /** Returns what the handles of the objects share. Needs no lock. */
    public Attachments attachments() {
        Attachments known = attachments;
        return known != null ? known : createAttachments();
    }

    private synchronized Attachments createAttachments() {
        Attachments known = attachments;
        if (known == null) {
            known = new Attachments();
            attachments = known;
        }
        return known;
    }

    /** Returns mutators of the application whose values are checked before they are put into an object. */
    public <T> Consumer<T> checking(Admission admission, Consumer<? super T> mutators) {
        return crdt -> valueChecks.during(
                crdt instanceof Document ? inDocument(admission) : admission, () -> mutators.accept(crdt));
    }

    /* The size of a record is checked before its write begins, which must not be refused halfway. */
    private ValueChecks.Check inDocument(Admission admission) {
        boolean isOfOneCall = admission.admitted() instanceof CallSize;
        return (isOfOneCall ? admission(admission.object(), _ -> {}) : admission).inDocument();
    }

    /** Begins a transaction. */
    public Draft begin() {
        return new Draft(settings, replicaId, this);
    }
}
