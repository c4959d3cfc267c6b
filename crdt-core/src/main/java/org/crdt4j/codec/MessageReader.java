// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.Numbering;
import org.jspecify.annotations.Nullable;

/** Reads messages one after the other, or refuses them. */
final class MessageReader implements WireInput {

    private final ByteReader bytes;
    private final ValueReader values;
    private @Nullable HybridTimestamp notAfter;

    private final Numbering<ReplicaId> replicas = new Numbering<>();
    private long[] lastCounters = new long[4];
    private long lastTimestamp;
    private HybridTimestamp latest = HybridTimestamp.ZERO;

    MessageReader(Limits limits, ValueClasses classes) {
        this.bytes = new ByteReader(limits);
        this.values = new ValueReader(bytes, classes);
    }

    /** Begins a message, whose timestamps may be up to a given one. */
    void begin(byte[] message, @Nullable HybridTimestamp latestAccepted) {
        bytes.begin(message);
        notAfter = latestAccepted;
        int version = bytes.read();
        if (version > Compression.MARK) {
            throw new CorruptDataException("no valid message: its format version is " + version
                    + ", or it continues a stream and needs a DeltaDecoder");
        }
        if (version != Codec.FORMAT_VERSION) {
            throw new CorruptDataException("no valid message: its format version is " + version
                    + ", this library reads version " + Codec.FORMAT_VERSION);
        }
    }

    /** Begins the next message of a stream, whose first byte has been checked. */
    void proceed(byte[] message, @Nullable HybridTimestamp latestAccepted) {
        bytes.begin(message);
        bytes.read();
        notAfter = latestAccepted;
        latest = HybridTimestamp.ZERO;
    }

    HybridTimestamp latest() {
        return latest;
    }

    void checkConsumed() {
        bytes.checkConsumed();
    }

    /** Forgets a message that was read as a whole, and says whether the next one may be read: not after one of many replicas, which take room. */
    boolean end() {
        boolean isSmall = replicas.size() <= Numbering.FEW;
        Arrays.fill(lastCounters, 0, replicas.size(), 0);
        replicas.clear();
        lastTimestamp = 0;
        latest = HybridTimestamp.ZERO;
        notAfter = null;
        bytes.forget();
        return isSmall;
    }

    /** Passes over a name of this library if it comes next; else nothing changes. */
    boolean passes(String name) {
        return name.length() < Byte.MAX_VALUE && bytes.passes(Tag.SHORT_TEXT + name.length(), name);
    }

    String readText() {
        return values.readText();
    }

    @Override
    public long readCount() {
        return bytes.readCount();
    }

    @Override
    public int readSize() {
        return bytes.checkSize(bytes.readCount());
    }

    @Override
    public long readSigned() {
        return bytes.readZigzag();
    }

    @Override
    public ReplicaId readReplica() {
        return replicas.get(readIndex());
    }

    private int readIndex() {
        long index = bytes.readCount();
        int known = replicas.size();
        if (index > known) {
            throw WireInput.corrupt("replica " + index + " of " + known);
        }
        if (index == known) {
            define((int) index);
        }
        return (int) index;
    }

    private void define(int index) {
        if (index == bytes.limits().maxReplicas()) {
            throw new LimitExceededException(
                    "a message about more than maxReplicas = " + bytes.limits().maxReplicas() + " replicas");
        }
        long id = bytes.readFixed(8);
        long incarnation = bytes.readCount();
        if (incarnation > Integer.MAX_VALUE) {
            throw WireInput.corrupt("incarnation " + incarnation);
        }
        ReplicaId last = replicas.previousNext(); // consecutive messages mostly name the same replicas
        ReplicaId replica = last != null && last.id() == id && last.incarnation() == incarnation
                ? last
                : new ReplicaId(id, (int) incarnation);
        if (replicas.find(replica) >= 0) {
            throw WireInput.corrupt("replica " + replica + " is defined twice");
        }
        if (index == lastCounters.length) {
            lastCounters = Arrays.copyOf(lastCounters, 2 * index);
        }
        replicas.add(replica);
    }

    @Override
    public <T> T readDot(DotReader<T> reader) {
        bytes.charge(1);
        int index = readIndex();
        long counter = lastCounters[index] + bytes.readZigzag();
        if (counter < 1) {
            throw WireInput.corrupt("event number " + counter);
        }
        lastCounters[index] = counter;
        return reader.read(replicas.get(index), counter);
    }

    @Override
    public HybridTimestamp readTimestamp() {
        lastTimestamp += bytes.readZigzag();
        HybridTimestamp time = new HybridTimestamp(lastTimestamp);
        if (notAfter != null && time.compareTo(notAfter) > 0) {
            throw LimitExceededException.ofClocks("timestamp " + time + " is later than " + notAfter
                    + ": set the clock of its replica right, or this one");
        }
        if (time.compareTo(latest) > 0) {
            latest = time;
        }
        return time;
    }

    @Override
    public Object readValue() {
        return values.readWhole(false, false);
    }

    @Override
    public Object readCompared() {
        return values.readWhole(false, true);
    }

    @Override
    public Object readKey() {
        return values.readWhole(true, true);
    }

    @Override
    public byte[] readBytes() {
        return bytes.readCounted();
    }
}
