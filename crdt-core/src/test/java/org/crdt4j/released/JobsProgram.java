// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.Arrays;
import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;

/** Calls only the API of 0.3.0. Its history adds, renames, swaps and reuses names. */
public final class JobsProgram implements AnyJobs {
    static final int JOBS = 5;

    record Job(
            String location,
            @MergeAs(Kind.COUNTER) int visits,
            String from,
            String to,
            String title,
            String name,
            Integer age,
            String email,
            boolean active,
            String code) {}

    private static final ClassHistory HISTORY = ClassHistory.start(
                    "site", "calls", "to", "from", "name", "age", "years", "code")
            .renamed("site", "location")
            .renamed("calls", "visits")
            .renamed("to", "swapped")
            .renamed("from", "to")
            .renamed("swapped", "from")
            .renamed("name", "title")
            .added("name", "unnamed")
            .removed("age", 7)
            .renamed("years", "age")
            .added("email", "none")
            .added("active", true)
            .removed("code", 1)
            .added("code", "new");

    private final Replica replica = Replica.builder("jobs")
            .codec(Codec.builder().register(Job.class, 100, upgraded(HISTORY)).build())
            .open();

    /* Takes the upgrade step for a history without inDocuments(), except on 0.3.0, which lacks that method. */
    private static ClassHistory upgraded(ClassHistory history) {
        boolean hasMethod = Arrays.stream(ClassHistory.class.getMethods())
                .anyMatch(method -> method.getName().equals("inDocuments"));
        return hasMethod ? history.inDocuments() : history;
    }

    @Override
    public void write(String document, int job) {
        replica.document(document)
                .write(List.of(
                                new Job("Cork", 0, null, null, null, null, null, null, false, null),
                                new Job("Vigo", 2, "Oslo", "Rome", "Pump", "Ann", 40, "ann@example.org", true, "A"),
                                new Job("Bern", 1, null, "Oslo", null, "Bob", null, "none", false, "B"),
                                new Job(null, 3, "Rome", null, "Valve", null, 7, null, true, null),
                                new Job(null, 0, null, null, null, "Cy", null, null, false, "C"))
                        .get(job));
    }

    @Override
    public String record(String document) {
        return replica.document(document).read(Job.class).toString();
    }

    @Override
    public String plain(String document) {
        return replica.document(document).toMap().toString();
    }

    @Override
    public String locationByPath(String document) {
        return replica.document(document).read(it -> it.at("location").value()).toString();
    }

    @Override
    public void moveByPath(String document, String location) {
        replica.document(document).update(it -> it.at("location").assign(location));
    }

    @Override
    public String visitByPath(String document) {
        replica.document(document).update(it -> it.at("visits").increment(1));
        return replica.document(document)
                .read(it -> it.at("visits").count() + " " + it.at("code").value());
    }

    @Override
    public List<byte[]> messages() {
        return replica.deltasSince(VersionVector.empty());
    }

    @Override
    public void receive(List<byte[]> messages) {
        messages.forEach(replica::receive);
    }
}
