// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

/**
 * The bytes that objects take in this virtual machine. References are compressed to 4 bytes by default, but take 8 with ZGC and in heaps
 * from 32 GB. Options of the JVM also change the header of an object.
 */
public final class ObjectSizes {

    private static final int USUAL_REFERENCE = 4;
    private static final int USUAL_ARRAY_HEADER = 16;
    private static final int LARGEST_HEADER = 16;
    private static final int ALIGNMENT = 8;

    /** The bytes of a reference. */
    public static final int REFERENCE = VirtualMachine.isAndroid()
            ? USUAL_REFERENCE
            : constantOfUnsafe("ARRAY_OBJECT_INDEX_SCALE", referenceByProperties());

    private static final int ARRAY_HEADER = VirtualMachine.isAndroid()
            ? USUAL_ARRAY_HEADER
            : constantOfUnsafe("ARRAY_BYTE_BASE_OFFSET", USUAL_ARRAY_HEADER);

    /* An array has its length after the header, and up to JDK 22 also padding. */
    private static final int HEADER = Math.min(ARRAY_HEADER - Integer.BYTES, LARGEST_HEADER);

    /* The state of a replica mostly consists of nodes such as this one, with four references and a hash. */
    private static final long NODE = ofObject(4, Integer.BYTES);
    private static final long USUAL_NODE = 32;

    private ObjectSizes() {}

    /** Returns the size of an object with some references, and with further fields of some bytes. */
    public static long ofObject(int references, long otherBytes) {
        return aligned(HEADER + (long) REFERENCE * references + otherBytes);
    }

    /** Returns the size of an array whose elements take some bytes together. */
    public static long ofArray(long elementBytes) {
        return aligned(ARRAY_HEADER + elementBytes);
    }

    /** Converts an estimate that was made for the usual sizes. It grows by half if references are not compressed. */
    public static long scaled(long usualBytes) {
        return usualBytes * NODE / USUAL_NODE;
    }

    private static long aligned(long size) {
        return (size + ALIGNMENT - 1) & -ALIGNMENT;
    }

    /* These public constants need no instance of the class and cause no warning. Their module is optional. */
    private static int constantOfUnsafe(String name, int otherwise) {
        try {
            return Class.forName("sun.misc.Unsafe").getField(name).getInt(null);
        } catch (ReflectiveOperationException | LinkageError | RuntimeException unavailable) {
            return otherwise;
        }
    }

    /* HotSpot sets the first property only if it compresses references. */
    private static int referenceByProperties() {
        boolean isSmall = System.getProperty("java.vm.compressedOopsMode") != null
                || "32".equals(System.getProperty("sun.arch.data.model"));
        return isSmall ? USUAL_REFERENCE : Long.BYTES;
    }
}
