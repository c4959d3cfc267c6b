// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.released.AnyRelease;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.StoreException;

/** A record in a document has a counter and a set nested in it. */
public final class RecordWorkload implements Workload<RecordWorkload.Petition> {

    /** Each change signs it once. */
    public record Petition(@MergeAs(Kind.COUNTER) long count, Set<String> signatures) {}

    @Override
    public String name() {
        return "record";
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        AnyRelease.updateOrCreate(transaction.document(name()), Petition.class, before -> {
            Set<String> signatures = new HashSet<>(before.signatures());
            signatures.add(id);
            return new Petition(before.count() + 1, signatures);
        });
        return new Action("add", "");
    }

    @Override
    public Petition read(ReplicaObjects objects) {
        Petition petition = objects.document(name()).read(Petition.class);
        return new Petition(petition.count(), new TreeSet<>(petition.signatures()));
    }

    @Override
    public Optional<String> check(Petition value, Steps steps) {
        List<String> signed = steps.addedAndNotRemoved();
        return Differences.between(signed, List.copyOf(value.signatures()))
                .or(() -> Differences.between((long) signed.size(), value.count()));
    }

    /** Reads the record again after each call, as a user interface does. A missing call leaves an old value. */
    @Override
    public Subscription listen(Space space, HeardValue<Petition> heard) {
        return space.document(name()).onChange(first -> heard.first(readPatiently(space)), event -> {
            Petition now = readPatiently(space);
            heard.apply(before -> now);
        });
    }

    /** After a failover the space is loaded again, which fails while the database does not answer. */
    private Petition readPatiently(Space space) {
        AtomicReference<Petition> value = new AtomicReference<>();
        Waits.until("a listener can read its space", () -> {
            try {
                value.set(read(space));
                return true;
            } catch (StoreException unreachable) {
                return false;
            }
        });
        return value.get();
    }
}
