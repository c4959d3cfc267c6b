// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import java.io.IOException;
import java.io.RandomAccessFile;

/** Does what the store of a second process does first: it tries the lock file, prints the result, and runs until its input ends. */
final class FileHolder {

    private FileHolder() {}

    public static void main(String[] arguments) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(arguments[0] + "-lock", "rw")) {
            System.out.println(file.getChannel().tryLock() == null ? "refused" : "locked");
            int unused = System.in.read();
        }
    }
}
