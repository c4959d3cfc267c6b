// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * What a replica understands. It does not change while the replica is open, and replicas that run the same program have the same one.
 *
 * @param tag a hash of the profile as its owner knows it, by which requests refer to it
 * @param capabilities its capabilities, without those that are unknown here
 * @param classes the layouts of its registered classes
 */
public record Profile(long tag, Set<Capability> capabilities, List<ClassLayout> classes) {
    private static final int TAG_BITS = 44;
    private static final Set<Capability> ONLY_CLASSES = Set.of(Capability.CLASSES);

    /* many replicas may share a codec */
    private static final Map<Codec, Profile> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    /* Each capability is followed by its parameter as counted bytes, so a reader can skip one that it does not know. */
    static final WireFormat<Profile> FORMAT = new WireFormat<>() {
        @Override
        public void write(Profile profile, WireOutput out) {
            out.writeCount(profile.tag);
            out.writeSize(profile.capabilities.size());
            for (Capability capability : Capability.values()) {
                if (profile.capabilities.contains(capability)) {
                    out.writeCount(capability.code);
                    out.writeBytes(capability == Capability.CLASSES ? encode(profile.classes) : new byte[0]);
                }
            }
        }

        @Override
        public Profile read(WireInput in) {
            long tag = in.readCount();
            Set<Capability> known = EnumSet.noneOf(Capability.class);
            List<ClassLayout> classes = List.of();
            for (int left = in.readSize(); left > 0; left--) {
                long code = in.readCount();
                byte[] parameter = in.readBytes();
                for (Capability capability : Capability.values()) {
                    if (capability.code == code) {
                        known.add(capability);
                    }
                }
                if (code == Capability.CLASSES.code) {
                    classes = Codec.standard()
                            .decode(ClassLayouts.WIRE, parameter)
                            .all();
                }
            }
            return new Profile(tag, known, classes);
        }
    };

    public Profile {
        capabilities = Set.copyOf(capabilities);
        classes = List.copyOf(classes);
    }

    /** Returns the profile of a replica of this version. Classes are left out if the codec's limit on messages has no room for them. */
    public static Profile of(Codec codec) {
        return KNOWN.computeIfAbsent(codec, Profile::describe);
    }

    private static Profile describe(Codec codec) {
        List<ClassLayout> classes = codec.layouts();
        if (encode(classes).length > codec.limits().maxMessageBytes() / 2) {
            classes = List.of();
        }
        return tagged(EnumSet.allOf(Capability.class), classes);
    }

    /** Returns a profile that only describes the classes of one message. */
    static Profile partial(List<ClassLayout> classes) {
        return tagged(ONLY_CLASSES, classes);
    }

    /** Whether it only describes the classes of one message, and so says nothing about the other classes of its owner. */
    public boolean isPartial() {
        return capabilities.equals(ONLY_CLASSES);
    }

    private static Profile tagged(Set<Capability> capabilities, List<ClassLayout> classes) {
        byte[] bytes = Codec.standard().encode(FORMAT, new Profile(0, capabilities, classes));
        return new Profile(Fingerprint.of(0, 0, bytes).high() >>> (Long.SIZE - TAG_BITS), capabilities, classes);
    }

    private static byte[] encode(List<ClassLayout> classes) {
        return Codec.standard().encode(ClassLayouts.WIRE, new ClassLayouts(classes));
    }
}
