// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.benchmarks.support.Npm;

/** The servers, and how they are started in a working directory. */
enum Contender {
    OURS,
    HOCUSPOCUS,
    Y_WEBSOCKET;

    /** The folder with a file for each page. */
    static final String PAGES = "pages";

    /** Installs the peers from npm. */
    static void install(Path directory) throws IOException, InterruptedException {
        Npm.install(Contender.class, "peers.js", directory);
    }

    /** Takes the pages into the storage of each server. Hocuspocus reads them where they are. */
    static void store(Path directory) throws IOException, InterruptedException {
        Process ours = start(directory, OURS.command("store"));
        try {
            await(start(directory, Y_WEBSOCKET.command("store")));
        } finally {
            await(ours);
        }
    }

    ServerProcess serve(Path directory) throws IOException {
        return new ServerProcess(this, builder(directory, command("serve")).start());
    }

    private List<String> command(String what) {
        List<String> command = new ArrayList<>();
        if (this == OURS) {
            List<String> classes = new ArrayList<>();
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                classes.add(Path.of(entry).toAbsolutePath().toString());
            }
            command.addAll(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx512m",
                    "-Dslf4j.provider=org.slf4j.nop.NOPServiceProvider", // other peers bring a logger that would print
                    // each frame
                    "-Dslf4j.internal.verbosity=WARN",
                    "-cp",
                    String.join(File.pathSeparator, classes),
                    OurServer.class.getName()));
        } else {
            command.addAll(List.of("node", "--expose-gc", "peers.js", name()));
        }
        command.addAll(List.of(what, PAGES, name() + ".db"));
        return command;
    }

    private static Process start(Path directory, List<String> command) throws IOException {
        return builder(directory, command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void await(Process process) throws IOException, InterruptedException {
        if (process.waitFor() != 0) {
            throw new IOException("a preparation has failed with code " + process.exitValue());
        }
    }

    private static ProcessBuilder builder(Path directory, List<String> command) {
        return new ProcessBuilder(command).directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
