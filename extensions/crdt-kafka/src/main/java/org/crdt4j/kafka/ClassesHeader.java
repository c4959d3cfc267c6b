// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;

/** The header in which a record of {@link CrdtSerdes} describes the classes of its values. Release 0.3.0 ignores it. Thread-safe. */
final class ClassesHeader {
    static final String NAME = "crdt4j-classes";

    private static final ThreadLocal<Set<Integer>> USED = ThreadLocal.withInitial(HashSet::new);

    private final Codec codec;
    private final ClassLayouts own;

    /* adds the ids of the classes that it reads to the set of the calling thread */
    private final Codec reporting;

    /* most records of a topic have the same header */
    private volatile byte[] lastAccepted = ClassLayouts.NONE.toBytes();

    ClassesHeader(Codec codec) {
        this.codec = codec;
        own = ClassLayouts.of(codec);
        reporting = codec.reportingClasses(id -> USED.get().add(id));
    }

    /**
     * Describes the classes that a record has. This replaces a header that Kafka Streams has passed on from another record.
     *
     * @param decode decodes the record with a given codec
     */
    void write(Headers headers, Consumer<Codec> decode) {
        Set<Integer> used = USED.get();
        used.clear();
        if (!own.isEmpty()) {
            decode.accept(reporting);
        }
        List<ClassLayout> layouts =
                own.all().stream().filter(layout -> used.contains(layout.id())).toList();
        byte[] wanted = layouts.isEmpty() ? null : new ClassLayouts(layouts).toBytes();
        Header present = headers.lastHeader(NAME);
        if (!Arrays.equals(
                wanted,
                present == null ? null : present.value())) { // the headers of a record that is sent again are read-only
            headers.remove(NAME);
            if (wanted != null) {
                headers.add(NAME, wanted);
            }
        }
    }

    /** Refuses a record whose values would be read wrongly. */
    void check(Headers headers) {
        Header header = own.isEmpty() ? null : headers.lastHeader(NAME);
        byte[] bytes = header == null ? null : header.value();
        if (bytes != null && !Arrays.equals(bytes, lastAccepted)) {
            ClassLayouts.parse(bytes).admitting(codec, "the record");
            lastAccepted = bytes.clone();
        }
    }
}
