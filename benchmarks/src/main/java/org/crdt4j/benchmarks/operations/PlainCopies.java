// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The floors, whose messages have no sender and no version. They detect neither duplicates nor gaps. */
final class PlainCopies {

    private PlainCopies() {}

    /** Two numbers. A message is the amount. */
    static final class Counters implements Copies {
        private final long[] values = new long[2];

        @Override
        public Object update(String key) {
            values[0]++;
            return 1L;
        }

        @Override
        public Object send(String key) {
            return ByteBuffer.allocate(Long.BYTES).putLong((Long) update(key)).array();
        }

        @Override
        public void receive(Object message) {
            values[1] += ByteBuffer.wrap((byte[]) message).getLong();
        }

        @Override
        public Object received() {
            return values[1];
        }
    }

    /** Two {@link HashSet}s. A message is the element. */
    static final class Sets implements Copies {
        private final Set<String> sender = new HashSet<>();
        private final Set<String> receiver = new HashSet<>();

        @Override
        public String update(String key) {
            sender.add(key);
            return key;
        }

        @Override
        public Object send(String key) {
            return update(key).getBytes(UTF_8);
        }

        @Override
        public void receive(Object message) {
            receiver.add(new String((byte[]) message, UTF_8));
        }

        @Override
        public Object received() {
            return receiver;
        }
    }

    /** Two {@link HashMap}s that store a time with each value. A message is the time, the key and the value. */
    static final class Maps implements Copies {
        private static final int HEADER = Long.BYTES + Short.BYTES;

        record Write(String value, long time) {}

        private final Map<String, Write> sender = new HashMap<>();
        private final Map<String, Write> receiver = new HashMap<>();

        @Override
        public Write update(String key) {
            Write write = new Write(key, System.currentTimeMillis());
            sender.put(key, write);
            return write;
        }

        @Override
        public Object send(String key) {
            Write write = update(key);
            byte[] name = key.getBytes(UTF_8);
            byte[] value = write.value().getBytes(UTF_8);
            return ByteBuffer.allocate(HEADER + name.length + value.length)
                    .putLong(write.time())
                    .putShort((short) name.length)
                    .put(name)
                    .put(value)
                    .array();
        }

        @Override
        public void receive(Object message) {
            byte[] bytes = (byte[]) message;
            ByteBuffer header = ByteBuffer.wrap(bytes);
            long time = header.getLong();
            int keyEnd = HEADER + header.getShort();
            receiver.merge(
                    new String(bytes, HEADER, keyEnd - HEADER, UTF_8),
                    new Write(new String(bytes, keyEnd, bytes.length - keyEnd, UTF_8), time),
                    (known, arrived) -> arrived.time() >= known.time() ? arrived : known);
        }

        @Override
        public Object received() {
            return receiver.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, entry -> entry.getValue().value()));
        }
    }
}
