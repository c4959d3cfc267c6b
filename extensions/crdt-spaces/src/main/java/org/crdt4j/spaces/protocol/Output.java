// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.platform.ArrayComparison;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a frame or a mark. Not thread-safe. */
public final class Output {

    /** The lengths of a name's shared start and of its rest take one byte if the rest is shorter than this. */
    static final int SHORT_REST = 4;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** Creates an empty output. */
    public Output() {}

    /** Writes a number that is not negative, seven bits in each byte. */
    public Output count(long count) {
        long rest = count;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes.write((int) rest | 0x80);
        }
        bytes.write((int) rest);
        return this;
    }

    /** Writes a number in eight bytes. */
    public Output number(long number) {
        return raw(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** Writes bytes without their length. */
    public Output raw(byte[] data) {
        bytes.write(data, 0, data.length);
        return this;
    }

    /** Writes a text after its length. */
    public Output text(String text) {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        return count(data.length).raw(data);
    }

    @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the protocol
    Output choice(Enum<?> constant) {
        return count(constant.ordinal());
    }

    /** Writes a reason: the name of its kind, and its message. */
    public Output reason(SyncReason reason) {
        return kind(reason.kind()).text(reason.message());
    }

    Output kind(SyncReason.Kind kind) {
        return text(kind.name());
    }

    public Output events(CausalContext events) {
        int[] intervals = {0};
        events.forEachInterval((origin, first, last) -> intervals[0]++);
        count(intervals[0]);
        events.forEachInterval((origin, first, last) ->
                number(origin.id()).count(origin.incarnation()).count(first).count(last));
        return this;
    }

    Output numbers(List<Long> numbers) {
        count(numbers.size());
        numbers.forEach(this::number);
        return this;
    }

    /* each without the start that it shares with the one before */
    Output names(List<String> names) {
        count(names.size());
        byte[] before = {};
        for (String each : names) {
            byte[] name = each.getBytes(StandardCharsets.UTF_8);
            int differs = ArrayComparison.mismatch(before, 0, before.length, name, 0, name.length);
            int shared = differs < 0 ? name.length : differs;
            int rest = name.length - shared;
            boolean isShort = rest > 0 && rest < SHORT_REST;
            count((long) shared * SHORT_REST + (isShort ? rest : 0));
            if (!isShort) {
                count(rest);
            }
            bytes.write(name, shared, rest);
            before = name;
        }
        return this;
    }

    /** Writes the state of a presence, or that there is none. */
    public Output presence(@Nullable Map<String, String> state) {
        if (state == null) {
            return count(0);
        }
        count(state.size() + 1L);
        state.forEach((key, value) -> text(key).text(value));
        return this;
    }

    /** Returns what was written. */
    public byte[] toBytes() {
        return bytes.toByteArray();
    }

    /** Returns the first 64 bits of the SHA-256 of what was written. */
    public long hash() {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(toBytes()))
                    .getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
