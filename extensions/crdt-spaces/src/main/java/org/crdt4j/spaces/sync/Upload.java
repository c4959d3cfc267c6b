// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.List;
import java.util.Set;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.ReplicaObjects;

/**
 * Changes of a client that the server has not applied yet, as an {@link UploadRule} sees them. The space can be read only until the rule
 * returns. Applications do not implement this interface. Thread-safe.
 */
public interface Upload {

    /** {@return the name of the space} */
    String space();

    /** {@return the reports that a listener would get, sorted by the names of their objects} */
    List<ObjectChange<?>> changes();

    /** {@return the sorted names of the objects that the client has written} One has no report if its value stays the same. */
    Set<String> names();

    /**
     * Returns whether the client has written one of the {@link #names} as an object of a type, and of no other.
     *
     * @param type for example {@code Document.type()}
     */
    boolean hasType(String name, CrdtType<?, ?, ?> type);

    /**
     * Returns whether the client is known to have deleted a document, or the nested one at a path. Fields that others have written
     * concurrently are still there after such a change.
     */
    @InternalApi
    boolean deletesDocument(String name, List<String> path);

    /** {@return the objects of the space without the changes} They can only be read. */
    ReplicaObjects before();

    /** {@return the objects of the space with the changes} They can only be read. */
    ReplicaObjects after();

    /** Returns the sorted names with a prefix of the objects that are not empty without the changes. It takes time for each name. */
    List<String> namesBefore(String prefix);

    /** Returns the sorted names with a prefix of the objects that are not empty with the changes. It takes time for each name. */
    List<String> namesAfter(String prefix);
}
