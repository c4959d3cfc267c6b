// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;

public class TwoVersions {
    // snippet: records-two-versions
    // In an application, these are two versions of one record.
    record OldJob(String site, int floor) {}

    record Job(String location, int priority) {}

    static final ClassHistory JOB = ClassHistory.start("site", "floor")
            .inDocuments()
            .renamed("site", "location")
            .added("priority", 3) // what the new version reads in old data
            .removed("floor", -1); // what the old version reads in new data
    // end

    public static void main(String[] arguments) {
        Codec codec = Codec.builder().register(Job.class, 100, JOB).build();
        try (Replica older = Replica.builder("older").open();
                Replica newer = Replica.builder("newer").codec(codec).open()) {
            older.document("job/1").write(new OldJob("Cork", 2));
            newer.document("job/2").write(new Job("Vigo", 1));
            older.deltasSince(newer.version()).forEach(newer::receive);
            newer.deltasSince(older.version()).forEach(older::receive);

            Job first = newer.document("job/1").read(Job.class);
            OldJob second = older.document("job/2").read(OldJob.class);
            System.out.println(first); // prints Job[location=Cork, priority=3]
            System.out.println(second); // prints OldJob[site=Vigo, floor=-1]
        }
    }
}
