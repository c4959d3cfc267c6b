// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An addition to version 1 of the protocol. A client or a server uses one only if the other side has announced it.
 *
 * <p>Release 0.3.0 refuses unknown frames, so a client announces its capabilities in a frame that this release accepts: a {@link Frame.Watch}
 * of the reserved space, with one bit for each capability in place of the digest. A later server answers with a {@link Frame.Offer}, and
 * release 0.3.0 with {@link Frame.Tags}. Unknown bits are ignored.
 */
public enum Capability {
    /** The server may send {@link Frame.Refused}, and takes {@link Frame.BringsBack} and {@link Frame.OfState}. It offers this only if it has a rule for uploads. */
    RULE(21),

    /** The server may name in a {@link Frame.Refused} the changes whose types or classes it does not know. */
    UNREADABLE(22),

    /** The client issues its later changes again without a refused one, so the server judges each of them in that form. */
    REISSUES(23),

    /** One refusal of a rule names all changes that have its reason, and the client sets all of them aside. */
    REFUSED_RANGES(26),

    /** The client may send {@link Frame.Linked}. */
    LINKED_OBJECTS(27),

    /** The client may send {@link Frame.Slice}, which the server answers with {@link Frame.Kept}. */
    SLICES(28),

    /** The server may send {@link Frame.Reason}. */
    REASONS(0),

    /** The client may send {@link Frame.ListSpaces}. */
    LIST_OF_SPACES(12),

    /** The server takes initial content, which is written under replica IDs of its own. */
    INITIAL_CONTENT(13),

    /** The server may send {@link Frame.Classes}. */
    CLASSES(10),

    /** The server may send large changes in blocks, and the client may send {@link Frame.Held}. */
    BLOCKS(20);

    private final long mask;

    Capability(int bit) {
        mask = 1L << bit;
    }

    /** Returns the capabilities of this release. */
    public static Set<Capability> all() {
        return EnumSet.allOf(Capability.class);
    }

    /** Returns the frame with which a client announces some capabilities. */
    public static Frame.Watch announcement(Set<Capability> capabilities) {
        return new Frame.Watch(List.of(Secrets.SPACE), List.of(toBits(capabilities)));
    }

    /** Returns the capabilities that a frame of a client announces, or null if it is no announcement. */
    public static @Nullable Set<Capability> announcedBy(Frame frame) {
        return frame instanceof Frame.Watch watch && watch.spaces().equals(List.of(Secrets.SPACE))
                ? fromBits(watch.digests().get(0))
                : null;
    }

    static long toBits(Set<Capability> capabilities) {
        return capabilities.stream().mapToLong(each -> each.mask).reduce(0, (left, right) -> left | right);
    }

    static Set<Capability> fromBits(long bits) {
        Set<Capability> known = all();
        known.removeIf(each -> (bits & each.mask) == 0);
        return known;
    }
}
