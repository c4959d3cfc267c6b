// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.reason.RejectReason;

/**
 * Restores the pushes of {@link LinkMessage.Pushes}, byte for byte. A frame has at most 16 KiB and 256 pushes, each of which grows by at most
 * 332 bytes; so it yields at most 99 KiB.
 */
public final class PushUnpacker {
    private final byte[] in;
    private int at;

    /* The fields of the previous push, and then of the current one. */
    private long origin;
    private long incarnation;
    private long first;
    private long further;
    private long previous;
    private long tag;
    private int name;
    private int nameSize;
    private byte[] typeIn;
    private int type;
    private int typeSize;

    private PushUnpacker(byte[] in, ReplicaId sender) {
        this.in = in;
        typeIn = in;
        origin = sender.id();
        incarnation = sender.incarnation();
    }

    /**
     * Unpacks all pushes of a frame, or none.
     *
     * @param packed the frame
     * @param sender the replica that the peer has named in its greeting
     * @return the pushes in order
     * @throws RefusedException if the frame is malformed or too large
     */
    public static List<Data> unpack(LinkMessage.Pushes packed, ReplicaId sender) throws RefusedException {
        byte[] in = packed.body();
        if (in.length > Packing.MAX_BYTES) {
            throw new RefusedException(RejectReason.OVERSIZE, "packed pushes have " + in.length + " bytes");
        }
        PushUnpacker unpacker = new PushUnpacker(in, sender);
        List<Data> pushes = new ArrayList<>();
        while (unpacker.at < in.length) {
            if (pushes.size() == Packing.MAX_PUSHES) {
                throw new RefusedException(
                        RejectReason.OVERSIZE, "a frame has more than " + Packing.MAX_PUSHES + " pushes");
            }
            pushes.add(new Data(Data.Kind.PUSH, unpacker.next()));
        }
        return pushes;
    }

    private byte[] next() throws RefusedException {
        int flags = in[skip(1)];
        readEvent(flags);
        readObject(flags);
        tag = (flags & Packing.TAG) == 0 ? tag : count();
        long cut = (flags & Packing.CUT) == 0 ? -1 : count();
        long length = count();
        int delta = skip(length);
        if (cut > length) {
            throw FrameDecoder.malformed("the origin at offset " + cut + " of " + length + " bytes");
        }
        return restore(delta, (int) length, (int) cut);
    }

    private void readEvent(int flags) throws RefusedException {
        if ((flags & Packing.ORIGIN) != 0) {
            origin = (long) Packing.ID.get(in, skip(Long.BYTES));
            incarnation = count();
        }
        first = (flags & Packing.FIRST) == 0 ? first + further + 1 : count();
        further = (flags & Packing.FURTHER) == 0 ? 0 : count();
        long distance = (flags & Packing.DISTANCE) == 0 ? 1 : count();
        if (distance < 1 || distance > first || further >= Long.MAX_VALUE - first) {
            throw FrameDecoder.malformed(
                    "a packed push of event " + first + " and " + further + " more, at a distance of " + distance);
        }
        previous = first - distance;
    }

    private void readObject(int flags) throws RefusedException {
        if ((flags & Packing.NAME) != 0) {
            nameSize = text();
            name = skip(nameSize);
        }
        if ((flags & Packing.TYPE) != 0) {
            readType();
        }
        if (nameSize == 0 || typeSize == 0) {
            throw FrameDecoder.malformed("the first packed push lacks its name or its type");
        }
    }

    private void readType() throws RefusedException {
        if (at < in.length && in[at] >= 0) {
            int index = in[at++];
            if (index >= Packing.TYPES.size()) {
                throw FrameDecoder.malformed("there is no type " + index);
            }
            typeIn = Packing.TYPES.get(index);
            type = 0;
            typeSize = typeIn.length;
        } else {
            typeIn = in;
            typeSize = text();
            type = skip(typeSize);
        }
    }

    private byte[] restore(int delta, int length, int cut) {
        int whole = cut < 0 ? length : length + Long.BYTES;
        int counts = Packing.size(incarnation) + Packing.size(first) + Packing.size(further) + Packing.size(previous);
        int clock = tag == 0 ? Packing.EMPTY.length : Packing.TAGGED.length + Packing.size(tag);
        int row = nameSize + typeSize + clock + Packing.EMPTY.length + Packing.size(whole) + whole;
        byte[] out = new byte[Packing.PREFIX.length + Long.BYTES + counts + row];
        int end = Packing.put(Packing.PREFIX, 0, Packing.PREFIX.length, out, 0);
        Packing.ID.set(out, end, origin);
        end = Packing.putCount(incarnation, out, end + Long.BYTES);
        end = Packing.putCount(first, out, end);
        end = Packing.putCount(further, out, end);
        end = Packing.putCount(previous, out, end);
        end = Packing.put(in, name, nameSize, out, end);
        end = Packing.put(typeIn, type, typeSize, out, end);
        if (tag > 0) {
            Packing.putCount(tag, out, Packing.put(Packing.TAGGED, 0, Packing.TAGGED.length, out, end));
        }
        end = Packing.putCount(whole, out, end + clock + Packing.EMPTY.length);
        if (cut < 0) {
            Packing.put(in, delta, length, out, end);
        } else {
            end = Packing.put(in, delta, cut, out, end);
            Packing.ID.set(out, end, origin);
            Packing.put(in, delta + cut, length - cut, out, end + Long.BYTES);
        }
        return out;
    }

    private long count() throws RefusedException {
        long count = Packing.countAt(in, at);
        if (count < 0) {
            throw FrameDecoder.malformed("a packed push has an invalid count");
        }
        at += Packing.size(count);
        return count;
    }

    private int text() throws RefusedException {
        int size = Packing.textAt(in, at);
        if (size < 0) {
            throw FrameDecoder.malformed("a packed push has an invalid name");
        }
        return size;
    }

    /* Returns the index of the first skipped byte. */
    private int skip(long bytes) throws RefusedException {
        if (bytes > in.length - at) {
            throw FrameDecoder.malformed("a packed push ends too early");
        }
        int start = at;
        at += (int) bytes;
        return start;
    }
}
