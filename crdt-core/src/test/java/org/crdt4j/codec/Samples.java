// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.jspecify.annotations.Nullable;

/** Typical classes of an application. */
final class Samples {

    /** The bytes of a text that two replicas have edited, and of a list that two replicas have edited. */
    static final String TYPED = "00 02 00 0000000000000b0b 02 01 00 0e 01 00000000000a11ce 00 01 00 0e"
            + " 00 02 00 04 02 01 12 04 01 04 02 01 12 04 01 05 06 02 01 05 06 02 07 0d 07 0d"
            + " 00 9a 786772c3bcc39f6520f09f9880 786772c3bcc39f6520f09f9880";

    static final String ARRANGED = "00 02 00 0000000000000b0b 02 01 00 04 01 00000000000a11ce 00 01 00 04"
            + " 00 02 00 03 02 01 12 01 03 02 01 12 02 01 01 02 01 01 03 03"
            + " 00 06 8161 05 02 8162 8161 05 02 8162";

    private Samples() {}

    enum Color {
        RED,
        /** A constant with its own class. */
        GREEN {
            @Override
            public String toString() {
                return "green";
            }
        }
    }

    record Point(int x, @Nullable String label, Color color) {}

    record Positive(int number) {
        Positive {
            if (number < 1) {
                throw new IllegalArgumentException("must be positive: " + number);
            }
        }
    }

    record Node(@Nullable Object next) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Photo(byte[] pixels) {
        @Override
        public boolean equals(Object object) {
            return object instanceof Photo other && Arrays.equals(pixels, other.pixels);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(pixels);
        }
    }

    static class Named {
        String name = "";
    }

    /** A plain class with all kinds of fields. */
    static final class Order extends Named {
        int quantity;
        long cents;
        double weight;
        boolean paid;
        char grade;
        byte small;
        short low;
        float ratio;
        private final List<String> tags = new ArrayList<>();

        @Nullable
        List<@Nullable Object> parts;

        @Nullable
        Integer boxed;

        byte @Nullable [] blob;

        @Nullable
        Order previous;

        transient int cached;

        private Order() {}

        Order(String name, int quantity) {
            this.name = name;
            this.quantity = quantity;
        }

        /** Accesses every field, to detect a value of a wrong class. */
        void check() {
            cached = Objects.requireNonNullElse(name, "").length()
                    + Objects.requireNonNullElse(tags, List.of()).size()
                    + Objects.requireNonNullElse(parts, List.of()).size()
                    + Objects.requireNonNullElse(boxed, 0)
                    + Objects.requireNonNullElse(blob, new byte[0]).length;
            if (previous != null) {
                previous.check();
            }
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Order other && fields().equals(other.fields());
        }

        private List<@Nullable Object> fields() {
            return Arrays.asList(
                    name,
                    quantity,
                    cents,
                    weight,
                    paid,
                    grade,
                    small,
                    low,
                    ratio,
                    tags,
                    parts,
                    boxed,
                    blob == null ? null : ByteBuffer.wrap(blob),
                    previous);
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, quantity);
        }
    }

    /** Writes, deletes, and writes at another place. */
    static void type(Text text) {
        text.append("x gone");
        text.delete(1, 6);
        text.insert(0, "gr\u00FC\u00DFe ");
        text.append("\uD83D\uDE00");
    }

    /** Inserts values of several classes, and removes one. */
    static void arrange(Sequence<Object> list) {
        list.addAll(0, List.of("a", 1, "gone"));
        list.remove(2);
        list.add(1, "b");
    }
}
