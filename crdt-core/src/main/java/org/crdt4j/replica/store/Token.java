// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.CorruptDataException;

/**
 * All events that the objects of a replica reflect. {@link EventsBeyond} creates and checks it.
 *
 * @param upTo the latest of these events of each origin
 * @param gaps for each origin of which earlier events are missing, a fingerprint of those that are there; usually empty
 */
public record Token(VersionVector upTo, VersionVector gaps) {

    private static final char SEPARATOR = '~';

    /** Returns the token of all events of a version. */
    public static Token of(VersionVector version) {
        return new Token(version, VersionVector.empty());
    }

    /** Parses the result of {@link #toText}, or the text of a version. */
    public static Token parse(String text) {
        int separator = text.indexOf(SEPARATOR);
        try {
            return separator < 0
                    ? of(VersionVector.parse(text))
                    : new Token(
                            VersionVector.parse(text.substring(0, separator)),
                            VersionVector.parse(text.substring(separator + 1)));
        } catch (CorruptDataException notVectors) {
            throw new CorruptDataException("'" + PrintableText.escape(text.substring(0, Math.min(text.length(), 100)))
                    + "' is not a read token: pass the whole text that toText() returned");
        }
    }

    /** Returns the text, which is that of a version unless there are gaps. */
    public String toText() {
        return gaps.isEmpty() ? upTo.toText() : upTo.toText() + SEPARATOR + gaps.toText();
    }
}
