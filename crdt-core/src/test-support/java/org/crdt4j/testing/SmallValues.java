// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;

/** Lets a replica refuse a value that its peers can write. */
public final class SmallValues {

    /** Refuses values of more than 200 bytes. */
    public static final Codec CODEC =
            Codec.builder().limits(Limits.defaults().withMaxValueBytes(200)).build();

    /** A value that {@link #CODEC} refuses. */
    public static final String TOO_LONG = "x".repeat(300);

    private SmallValues() {}
}
