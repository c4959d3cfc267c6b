// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.hooks.DeclaredChanges;

/** Checks and extends the descriptions of classes in the rows that one codec reads. Most rows have the same few, so it keeps them. Thread-safe. */
final class RowClasses {

    private static final int MAX_KEPT = 64;
    private static final int MAX_KEPT_BYTES = 16 << 10;

    private final Codec codec;
    private final ClassLayouts own;
    private final Description none;
    private final Map<ByteBuffer, Description> checked = new ConcurrentHashMap<>();

    RowClasses(Codec codec) {
        this.codec = codec;
        own = ClassLayouts.of(codec);
        none = new Description(ClassLayouts.NONE);
    }

    /** Returns the description without classes. */
    Description none() {
        return none;
    }

    /** Reads a description, and refuses it if the codec would read the values wrongly. */
    Description parse(byte[] bytes) {
        ByteBuffer key = ByteBuffer.wrap(bytes);
        Description description = checked.get(key);
        if (description == null) {
            ClassLayouts stored = ClassLayouts.parse(bytes).heededBy(codec);
            List<ClassConflict> conflicts = own.conflictsWith(stored);
            if (!conflicts.isEmpty()) {
                throw conflicts.get(0).refusalOf("the row or the saved bytes");
            }
            description = new Description(stored);
            if (checked.size() >= MAX_KEPT) {
                checked.clear();
            }
            if (bytes.length <= MAX_KEPT_BYTES) {
                checked.put(key, description);
            }
        }
        return description;
    }

    /** The layouts with which the values of a row were written. Earlier ones stay, since a version passes on values that it cannot read. */
    final class Description {

        private final ClassLayouts layouts;
        private final byte[] bytes;
        private final Set<Integer> lackingIds = new HashSet<>();
        private final ForeignClasses foreign = new ForeignClasses();
        private final Map<UsedIds, Description> extended = new ConcurrentHashMap<>();

        private Description(ClassLayouts layouts) {
            this.layouts = layouts;
            bytes = layouts.isEmpty() ? new byte[0] : layouts.toBytes();
            own.without(layouts.all()).all().forEach(layout -> lackingIds.add(layout.id()));
            foreign.add(layouts.all());
        }

        /** Returns the stored form, which is empty if there is no class. The caller must not change it. */
        byte[] toBytes() {
            return bytes;
        }

        /** Returns the histories of the codec, with which a document also reads the described records that the codec lacks. */
        DeclaredChanges declaredChanges() {
            return foreign.appliedTo(codec);
        }

        Description with(Description other) {
            return layouts.covers(other.layouts) ? this : new Description(layouts.with(other.layouts));
        }

        /** Returns this description with the codec's layouts of some classes. The caller must not add ids afterwards. */
        Description withOwn(UsedIds ids) {
            if (lackingIds.isEmpty() || ids.isEmpty()) {
                return this;
            }
            Description description = extended.get(ids);
            if (description == null) {
                Set<Integer> all = ids.toSet();
                description =
                        Collections.disjoint(lackingIds, all) ? this : new Description(layouts.with(own.only(all)));
                if (extended.size() >= MAX_KEPT) {
                    extended.clear();
                }
                extended.put(ids, description);
            }
            return description;
        }
    }
}
