// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.List;

/** What two releases see of a {@link MembersProgram}. A shape is "first", "renamed", "declared" or "swapped". */
public interface AnyMembers {

    /** Returns saved bytes, a snapshot and the messages of {@code deltasSince}, in that order, each with one member. */
    List<byte[]> write(String shape);

    /** Returns the member in saved bytes, as a shape reads it. */
    String load(String shape, byte[] saved);

    /** Returns the member in a snapshot, as a shape reads it. */
    String restore(String shape, byte[] snapshot);

    /** Returns the member that a new replica shows after some messages. */
    String receive(String shape, List<byte[]> messages);

    /** Returns the member in a storage, which gets one if it is new. */
    String open(String shape, Path directory);
}
