// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** Prints where its library is, and then "open" or the refusal of a directory. It holds the directory until its input ends. */
final class OpeningProcess {

    private OpeningProcess() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println(
                DurableStorage.class.getProtectionDomain().getCodeSource().getLocation());
        try {
            DurableStorage storage = DurableStorage.open(Path.of(arguments[0]));
            System.out.println("open");
            System.in.transferTo(OutputStream.nullOutputStream());
            storage.close();
        } catch (IllegalStateException refusal) {
            System.out.println(refusal.getMessage());
        }
    }
}
