// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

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
        transaction.document(name()).update(Petition.class, before -> {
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
        return space.document(name()).onChange(first -> heard.first(read(space)), event -> {
            Petition now = read(space);
            heard.apply(before -> now);
        });
    }
}
