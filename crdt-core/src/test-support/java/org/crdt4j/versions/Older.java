// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;

/** The classes of the older version. */
interface Older {
    enum State {
        OPEN,
        DONE,
        CANCELLED,
        CLOSED,
        OTHER
    }

    @MergeAs(Kind.DOCUMENT)
    record Job(
            String id,
            String note,
            String site,
            String street,
            String from,
            String to,
            int age,
            Integer size,
            String name,
            State state) {}

    record Holder(
            Optional<Job> nested,
            Set<Job> set,
            @MergeAs(Kind.LIST) List<Job> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Job> movable,
            @MergeById("id") List<Job> byId,
            @MergeByKey Map<String, Job> byKey) {}
}
