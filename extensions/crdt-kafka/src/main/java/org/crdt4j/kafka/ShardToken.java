// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import org.crdt4j.replica.ReadToken;

/** The {@link ReadToken}s of some shards: everything that could be read there at one instance. Immutable. */
public final class ShardToken {

    final Map<Integer, ReadToken> tokens;

    ShardToken(Map<Integer, ReadToken> tokens) {
        this.tokens = Map.copyOf(tokens);
    }

    /**
     * Parses the result of {@link #toText} or {@link ShardVersions#toText}.
     *
     * @throws org.crdt4j.error.CorruptDataException if the text has another form
     */
    public static ShardToken parse(String text) {
        return new ShardToken(ShardText.parse(text, ReadToken::parse));
    }

    /** {@return a text that fits into an HTTP header} */
    public String toText() {
        return ShardText.of(tokens, ReadToken::toText);
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof ShardToken other && tokens.equals(other.tokens);
    }

    @Override
    public int hashCode() {
        return tokens.hashCode();
    }

    /** {@return the same as {@link #toText}} */
    @Override
    public String toString() {
        return toText();
    }
}
