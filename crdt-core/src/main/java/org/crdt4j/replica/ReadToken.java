// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.store.Token;

/**
 * Stands for everything that could be read at a replica at some moment. Another replica can {@linkplain Replica#await(ReadToken,
 * java.time.Duration) await} it, so that a user who moves between them never sees older data than before. Immutable.
 *
 * <p>A {@linkplain Replica#version version} is not enough for that: it ends before the first missing change, and later changes may be visible
 * already.
 */
public final class ReadToken {

    final Token events;

    ReadToken(Token events) {
        this.events = events;
    }

    /**
     * Parses the result of {@link #toText}. The text of a version is accepted too.
     *
     * @throws org.crdt4j.error.CorruptDataException if the text has another form
     */
    @JsonCreator
    public static ReadToken parse(String text) {
        return new ReadToken(Token.parse(text));
    }

    /**
     * Returns a text of digits, letters and {@code .=,~}, for a header, a cookie or a parameter. It is the text of the replica's version, with
     * 20 to 30 characters for each writer, and up to 60 more for each writer, even a retired one, of which a change is missing or was lost.
     */
    @JsonValue
    public String toText() {
        return events.toText();
    }

    /** {@return the token that consists of these two parts} */
    @InternalApi
    public static ReadToken of(VersionVector upTo, VersionVector gaps) {
        return new ReadToken(new Token(upTo, gaps));
    }

    /** {@return the latest event of each origin} */
    @InternalApi
    public VersionVector upTo() {
        return events.upTo();
    }

    /** {@return a fingerprint for each origin of which earlier events are missing} */
    @InternalApi
    public VersionVector gaps() {
        return events.gaps();
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof ReadToken other && events.equals(other.events);
    }

    @Override
    public int hashCode() {
        return events.hashCode();
    }

    /** {@return the same as {@link #toText}} */
    @Override
    public String toString() {
        return toText();
    }
}
