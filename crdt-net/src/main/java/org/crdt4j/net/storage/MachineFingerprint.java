// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Identifies a machine across reboots by its MAC addresses. Two clones of one image in one network have different addresses.
 */
final class MachineFingerprint {

    /* Up to four 16-bit hashes, one for each physical network device with a permanent address. Devices come and go, so two
     * fingerprints match if they share one address. The virtual devices of containers change with each start and are ignored. */

    static final long UNKNOWN = 0;

    /** This machine; unknown outside of Linux, and in most containers. */
    static final long LOCAL = of(Path.of("/sys/class/net"));

    private static final int MAX_ADDRESSES = 4;

    private MachineFingerprint() {}

    static long of(Path devices) {
        SortedSet<String> addresses = new TreeSet<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(devices)) {
            for (Path device : all) {
                boolean isPermanent = Files.exists(device.resolve("device"))
                        && read(device, "addr_assign_type").equals("0");
                if (isPermanent) {
                    addresses.add(read(device, "address"));
                }
            }
        } catch (IOException | SecurityException hidden) {
            return UNKNOWN;
        }
        long machine = UNKNOWN;
        for (String address : addresses.stream().limit(MAX_ADDRESSES).toList()) {
            machine = machine << Short.SIZE | hash(address);
        }
        return machine;
    }

    private static String read(Path device, String attribute) throws IOException {
        return Files.readString(device.resolve(attribute)).strip();
    }

    /* never 0 */
    private static int hash(String address) {
        int hash = address.hashCode() * 0x9E37_79B9;
        return Math.max(1, hash >>> Short.SIZE);
    }

    /** Returns whether two fingerprints certainly belong to different machines. */
    static boolean differ(long one, long other) {
        if (one == UNKNOWN || other == UNKNOWN) {
            return false;
        }
        for (long left = one; left != 0; left >>>= Short.SIZE) {
            for (long right = other; right != 0; right >>>= Short.SIZE) {
                if ((short) left == (short) right) {
                    return false;
                }
            }
        }
        return true;
    }
}
