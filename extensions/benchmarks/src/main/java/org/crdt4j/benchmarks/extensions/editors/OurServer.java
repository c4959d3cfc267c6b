// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YImport;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;

/** The server of the manual on a file of SQLite. It prints its port, then its live heap for each line of input, and ends with the input. */
final class OurServer {

    private OurServer() {}

    /** Arguments: {@code store} or {@code serve}, the folder of the pages, and the file of the database. */
    public static void main(String[] arguments) throws IOException {
        try (Spaces spaces = Spaces.builder("editors")
                .store(JdbcStore.file(Path.of(arguments[2])))
                .open()) {
            if (arguments[0].equals("store")) {
                YImport.Report report = YImport.into(spaces).fromFolder(Path.of(arguments[1]));
                if (!report.refused().isEmpty()) {
                    throw new IllegalStateException("refused: " + report.refused());
                }
                return;
            }
            try (YServer server = YServer.builder(spaces).start()) {
                System.out.println("= " + server.port());
                while (System.in.read() == '\n') {
                    System.gc();
                    System.gc();
                    System.out.println("= "
                            + ManagementFactory.getMemoryMXBean()
                                    .getHeapMemoryUsage()
                                    .getUsed());
                }
            }
        }
    }
}
