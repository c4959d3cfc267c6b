// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * The kind of elements in a sequence: characters in a {@code char[]}, or values in an {@code Object[]}.
 *
 * <p>It also sets the maximum size of a leaf and of a branch, so that tests can use small ones.
 */
abstract class Content {

    private static final int RUNS = 32;

    static final Content TEXT = new Characters(RUNS, 2_048);
    static final Content VALUES = new Values(RUNS, 512);

    private static final char[][] SINGLE = new char[128][1];
    private static final String[] SINGLE_TEXTS = new String[SINGLE.length];

    static {
        for (char character = 0; character < SINGLE.length; character++) {
            SINGLE[character][0] = character;
            SINGLE_TEXTS[character] = String.valueOf(character);
        }
    }

    final int mostRuns;
    final int mostUnits;

    private Content(int mostRuns, int mostUnits) {
        this.mostRuns = mostRuns;
        this.mostUnits = mostUnits;
    }

    abstract Object make(int length);

    /** Returns an array of one character, which may be shared: only the arrays of leaves are ever modified. */
    static char[] single(char character) {
        return character < SINGLE.length ? SINGLE[character] : new char[] {character};
    }

    /** Writes all units at once. */
    abstract void write(Object units, WireOutput out);

    /** Reads units that were written at once. Refuses any other length before allocating memory. */
    abstract Object read(long length, WireInput in);

    /** Converts a string or a list to an array of units. */
    abstract Object unitsOf(Object inserted);

    /** Converts an array of units to a string or a list. */
    abstract Object insertedOf(Object units);

    final Object slice(Object units, int from, int to) {
        Object part = make(to - from);
        System.arraycopy(units, from, part, 0, to - from);
        return part;
    }

    static int length(Object units) {
        return units instanceof char[] characters ? characters.length : ((Object[]) units).length;
    }

    /** Clears unused slots of an array, so that their values can be garbage collected. */
    void clear(Object units, int from, int to) {}

    /** Returns the content of texts with leaves of a given size. */
    static Content characters(int mostRuns, int mostUnits) {
        return new Characters(mostRuns, mostUnits);
    }

    private static final class Characters extends Content {

        private static final int LONGEST = 1 << 16;

        Characters(int mostRuns, int mostUnits) {
            super(mostRuns, mostUnits);
        }

        @Override
        Object make(int length) {
            return new char[length];
        }

        @Override
        Object unitsOf(Object inserted) {
            return ((String) inserted).toCharArray();
        }

        @Override
        Object insertedOf(Object units) {
            return new String((char[]) units);
        }

        /* Writes strings of at most LONGEST units, since the limit for a value is lower than that for a message. Half a surrogate pair
         * is preserved: a string or a delta may end within a pair. */
        @Override
        void write(Object units, WireOutput out) {
            char[] characters = (char[]) units;
            if (characters.length == 1) {
                char only = characters[0];
                out.writeValue(only < SINGLE_TEXTS.length ? SINGLE_TEXTS[only] : String.valueOf(only));
                return;
            }
            int from = 0;
            do {
                int count = Math.min(LONGEST, characters.length - from);
                out.writeValue(new String(characters, from, count));
                from += count;
            } while (from < characters.length);
        }

        private static char[] single(WireInput in) {
            if (!(in.readValue() instanceof String string) || string.length() != 1) {
                throw WireInput.corrupt("no text of one character");
            }
            return single(string.charAt(0));
        }

        @Override
        Object read(long length, WireInput in) {
            if (length == 1) {
                return single(in);
            }
            /* reads all parts before allocating the array */
            List<String> parts = new ArrayList<>(1);
            for (long left = length; left > 0; left -= LONGEST) {
                if (!(in.readValue() instanceof String part) || part.length() != Math.min(LONGEST, left)) {
                    throw WireInput.corrupt("no text of " + length + " characters");
                }
                parts.add(part);
            }
            char[] characters = new char[(int) length];
            int at = 0;
            for (String part : parts) {
                part.getChars(0, part.length(), characters, at);
                at += part.length();
            }
            return characters;
        }
    }

    private static final class Values extends Content {

        Values(int mostRuns, int mostUnits) {
            super(mostRuns, mostUnits);
        }

        @Override
        Object make(int length) {
            return new Object[length];
        }

        @Override
        void clear(Object units, int from, int to) {
            Arrays.fill((Object[]) units, from, to, null);
        }

        @Override
        Object unitsOf(Object inserted) {
            return ((List<?>) inserted).toArray();
        }

        @Override
        Object insertedOf(Object units) {
            return List.of((Object[]) units);
        }

        @Override
        void write(Object units, WireOutput out) {
            Object[] values = (Object[]) units;
            out.writeSize(values.length);
            for (Object value : values) {
                out.writeValue(value);
            }
        }

        @Override
        Object read(long length, WireInput in) {
            int size = in.readSize();
            if (size != length) {
                throw WireInput.corrupt(size + " values for " + length + " elements");
            }
            Object[] values = new Object[size];
            for (int index = 0; index < size; index++) {
                values[index] = in.readValue();
            }
            return values;
        }
    }
}
