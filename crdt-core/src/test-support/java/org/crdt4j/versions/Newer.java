// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;

/** The classes of the newer version. */
interface Newer {
    ClassHistory JOB = ClassHistory.start("id", "note", "site", "street", "from", "to", "age", "size", "name", "state")
            .inDocuments()
            .renamed("site", "location")
            .renamed("street", "road")
            .renamed("road", "way")
            .removed("age", 7)
            .removed("size", 1)
            .added("size", "small")
            .renamed("name", "title")
            .added("name", "unnamed")
            .added("email", "none")
            .added("photo", null);

    EnumHistory STATE = EnumHistory.start().renamed("DONE", State.COMPLETED).removed("CANCELLED", State.CLOSED);

    enum State {
        OPEN,
        IN_REVIEW,
        COMPLETED,
        CLOSED,
        OTHER
    }

    record Photo(String file) {}

    @MergeAs(Kind.DOCUMENT)
    record Job(
            String id,
            String note,
            String location,
            String way,
            String to,
            String from,
            String size,
            String title,
            String name,
            State state,
            String email,
            @MergeAs(Kind.REGISTER) Photo photo) {}

    record Holder(
            Optional<Job> nested,
            Set<Job> set,
            @MergeAs(Kind.LIST) List<Job> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Job> movable,
            @MergeById("id") List<Job> byId,
            @MergeByKey Map<String, Job> byKey) {}
}
