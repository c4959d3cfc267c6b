// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** Reads what {@link Output} writes. Every method throws a {@link CorruptDataException} for other bytes. Not thread-safe. */
public final class Input {

    private static final int MAX_NAME_BYTES = 3 * Store.MAX_NAME_LENGTH;

    private final ByteBuffer bytes;

    /** Starts at the first byte. */
    public Input(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes);
    }

    static CorruptDataException damaged(String what) {
        return new CorruptDataException("a frame has " + what);
    }

    /** Reads a number that is not negative. */
    public long count() {
        long count = 0;
        for (int shift = 0; shift < Long.SIZE - 1 && bytes.hasRemaining(); shift += 7) {
            byte next = bytes.get();
            count |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return count;
            }
        }
        throw damaged("a number that is cut off or too long");
    }

    /** Reads a number from 0 to a limit. */
    public int count(int most) {
        long count = count();
        if (count > most) {
            throw damaged("the number " + count + " where the limit is " + most);
        }
        return (int) count;
    }

    /** Reads a number of eight bytes. */
    public long number() {
        return ByteBuffer.wrap(raw(Long.BYTES)).getLong();
    }

    /** Reads some bytes. */
    public byte[] raw(int length) {
        if (length > bytes.remaining()) {
            throw damaged("too few bytes");
        }
        byte[] data = new byte[length];
        bytes.get(data);
        return data;
    }

    /** Reads all that is left. */
    public byte[] rest() {
        return raw(bytes.remaining());
    }

    /** Reads a text of at most some bytes. */
    public String text(int mostBytes) {
        return new String(raw(count(mostBytes)), StandardCharsets.UTF_8);
    }

    String name() {
        return checked(text(MAX_NAME_BYTES));
    }

    private static String checked(String name) {
        try {
            return Store.checkName(name);
        } catch (IllegalArgumentException invalid) {
            throw new CorruptDataException("a frame has a bad name: " + invalid.getMessage(), invalid);
        }
    }

    <T> T choice(T[] constants) {
        return constants[count(constants.length - 1)];
    }

    /** Reads a reason whose message has at most some bytes. A kind of a later release is read as {@code OTHER}. */
    public SyncReason reason(int mostBytes) {
        return new SyncReason(kind(), text(mostBytes));
    }

    SyncReason.Kind kind() {
        String name = text(MAX_NAME_BYTES);
        return Arrays.stream(SyncReason.Kind.values())
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElse(SyncReason.Kind.OTHER);
    }

    public CausalContext events() {
        MutableCausalContext events = new MutableCausalContext();
        for (long left = count(); left > 0; left--) {
            ReplicaId origin = new ReplicaId(number(), count(Integer.MAX_VALUE));
            long first = count();
            long last = count();
            if (first < 1 || last < first) {
                throw damaged("an empty range of events");
            }
            events.addInterval(origin, first, last);
        }
        return events.snapshot();
    }

    List<Long> numbers(int most) {
        List<Long> numbers = new ArrayList<>();
        for (int left = count(most); left > 0; left--) {
            numbers.add(number());
        }
        return numbers;
    }

    List<String> names(int most) {
        List<String> names = new ArrayList<>();
        byte[] name = {};
        for (int left = count(most); left > 0; left--) {
            int lengths = count((name.length + 1) * Output.SHORT_REST - 1);
            int shared = lengths / Output.SHORT_REST;
            byte[] rest = raw(lengths % Output.SHORT_REST == 0 ? count(MAX_NAME_BYTES) : lengths % Output.SHORT_REST);
            name = Arrays.copyOf(name, shared + rest.length);
            System.arraycopy(rest, 0, name, shared, rest.length);
            names.add(checked(new String(name, StandardCharsets.UTF_8)));
        }
        return names;
    }

    /* The size is that of the state as it is passed on: bytes that are not UTF-8 grow when they are replaced. */
    @Nullable
    Map<String, String> presence() {
        int size = count(Frame.MAX_PRESENCE_BYTES) - 1;
        if (size < 0) {
            return null;
        } else if (bytes.remaining() > Frame.MAX_PRESENCE_BYTES) {
            throw damaged("too large a presence");
        }
        Map<String, String> state = new HashMap<>();
        for (int index = 0; index < size; index++) {
            state.put(text(Frame.MAX_PRESENCE_BYTES), text(Frame.MAX_PRESENCE_BYTES));
        }
        if (new Output().presence(state).toBytes().length > Frame.MAX_PRESENCE_BYTES) {
            throw damaged("too large a presence");
        }
        return state;
    }

    boolean hasMore() {
        return bytes.hasRemaining();
    }

    void end() {
        if (hasMore()) {
            throw damaged("bytes after its end");
        }
    }
}
