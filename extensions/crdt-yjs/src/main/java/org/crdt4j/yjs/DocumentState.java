// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * The state of a document: an update in version 2 of the format, which is shorter for long texts. A large state is divided into slices of
 * its bytes, since dividing by items would decode and encode the document at each level. The join of all slices is the state again.
 */
final class DocumentState implements Delta<DocumentState> {

    static final int VERSION = 2;

    private static final byte[] NOTHING = new YDocument().encodeV2();
    private static final int SMALLEST_DIVIDED = 64;

    static final DocumentState EMPTY = new DocumentState(NOTHING);

    private final byte[] whole;

    /* slices of updates that are not complete yet, in order */
    private final List<Slice> slices;

    /* The bytes from start to end of an update, which is named by its length and checksum. They begin at offset in the array. */
    @SuppressWarnings("ArrayRecordComponent") // compared by ORDER
    private record Slice(long update, int start, int end, byte[] array, int offset) {

        static final Comparator<Slice> ORDER = Comparator.comparingLong(Slice::update)
                .thenComparingInt(Slice::start)
                .thenComparingInt(Slice::end);

        static Slice of(byte[] update) {
            CRC32C checksum = new CRC32C();
            checksum.update(update);
            return new Slice((long) update.length << 32 | checksum.getValue(), 0, update.length, update, 0);
        }

        int total() {
            return (int) (update >>> 32);
        }

        Slice part(int from, int to) {
            return new Slice(update, from, to, array, offset + from - start);
        }
    }

    DocumentState(byte[] update) {
        this(update, List.of());
    }

    private DocumentState(byte[] whole, List<Slice> slices) {
        this.whole = whole;
        this.slices = slices;
    }

    static final WireFormat<DocumentState> FORMAT = new WireFormat<>() {
        @Override
        public void write(DocumentState state, WireOutput out) {
            out.writeBytes(state.whole);
            out.writeSize(state.slices.size());
            for (Slice slice : state.slices) {
                out.writeCount(slice.update);
                out.writeCount(slice.start);
                out.writeBytes(Arrays.copyOfRange(slice.array, slice.offset, slice.offset + slice.end - slice.start));
            }
        }

        @Override
        public DocumentState read(WireInput in) {
            byte[] whole = in.readBytes();
            List<Slice> slices = new ArrayList<>();
            for (int left = in.readSize(); left > 0; left--) {
                long update = in.readCount();
                long start = in.readCount();
                byte[] bytes = in.readBytes();
                if (start > (update >>> 32) - bytes.length) {
                    throw WireInput.corrupt("a slice beyond the end of its document");
                }
                slices.add(new Slice(update, (int) start, (int) start + bytes.length, bytes, 0));
            }
            slices.sort(Slice.ORDER);
            return new DocumentState(whole, slices);
        }
    };

    /** Returns the update; refuses a state of which slices are missing. */
    byte[] update() {
        if (!slices.isEmpty()) {
            throw WireInput.corrupt("a part of a document without the others");
        }
        return whole;
    }

    @Override
    public DocumentState join(DocumentState other) {
        List<Slice> all = new ArrayList<>(slices);
        all.addAll(other.slices);
        all.sort(Slice.ORDER);
        byte[] joined = merged(whole, other.whole);
        List<Slice> incomplete = new ArrayList<>();
        int next = 0;
        while (next < all.size()) {
            long update = all.get(next).update;
            List<Slice> needed = new ArrayList<>();
            int end = 0;
            boolean hasGap = false;
            for (; next < all.size() && all.get(next).update == update; next++) {
                Slice slice = all.get(next);
                if (slice.end > end) {
                    hasGap |= slice.start > end;
                    needed.add(slice.part(Math.max(slice.start, end), slice.end));
                    end = slice.end;
                }
            }
            if (hasGap || end < all.get(next - 1).total()) {
                incomplete.addAll(needed);
            } else {
                joined = merged(joined, concatenated(needed, end));
            }
        }
        if (!incomplete.isEmpty()) {
            long complete = Slice.of(joined).update;
            incomplete.removeIf(slice -> slice.update == complete);
        }
        return new DocumentState(joined, incomplete);
    }

    private static byte[] concatenated(List<Slice> slices, int length) {
        byte[] update = new byte[length];
        slices.forEach(
                slice -> System.arraycopy(slice.array, slice.offset, update, slice.start, slice.end - slice.start));
        return update;
    }

    private static byte[] merged(byte[] one, byte[] other) {
        if (Arrays.equals(one, NOTHING) || Arrays.equals(one, other)) {
            return other;
        }
        if (Arrays.equals(other, NOTHING)) {
            return one;
        }
        YDocument document = new YDocument();
        document.take(document.read(one, VERSION), one.length);
        document.take(document.read(other, VERSION), other.length);
        return document.encodeV2();
    }

    @Override
    public List<DocumentState> halves() {
        List<Slice> all = new ArrayList<>(slices);
        if (!Arrays.equals(whole, NOTHING)) {
            all.add(Slice.of(whole));
            all.sort(Slice.ORDER);
        }
        if (all.size() == 1 && all.get(0).end - all.get(0).start >= SMALLEST_DIVIDED) {
            Slice only = all.get(0);
            int middle = (only.start + only.end) >>> 1;
            all = List.of(only.part(only.start, middle), only.part(middle, only.end));
        }
        int half = all.size() / 2;
        return half == 0
                ? List.of()
                : List.of(
                        new DocumentState(NOTHING, all.subList(0, half)),
                        new DocumentState(NOTHING, all.subList(half, all.size())));
    }

    @Override
    public boolean isBottom() {
        return slices.isEmpty() && Arrays.equals(whole, NOTHING);
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof DocumentState other
                && Arrays.equals(whole, other.whole)
                && Arrays.compare(slices.toArray(Slice[]::new), other.slices.toArray(Slice[]::new), Slice.ORDER) == 0;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(whole);
    }

    @Override
    public String toString() {
        return whole.length + " bytes of a document" + (slices.isEmpty() ? "" : ", and " + slices.size() + " slices");
    }
}
