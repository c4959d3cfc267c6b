// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.examples.process.ChildProcess;
import org.crdt4j.examples.process.LineChannel;

/** Starts sites. */
@FunctionalInterface
public interface SiteStarter {

    /** The number of events from which full JIT compilation pays off. */
    int LONG_RUN = 200_000;

    /**
     * Starts a site with an empty replica.
     *
     * @param label its name
     * @param directory an existing directory for its files
     * @return the channel to its {@link SiteServer}
     * @throws IOException if it cannot be started
     */
    LineChannel start(String label, Path directory) throws IOException;

    /**
     * Returns a starter that runs each site in its own process.
     *
     * @param main the class of the site, whose {@code main} calls {@link SiteServer#main}
     * @param events how many there are
     * @param more what the site has to know beside its name and the directory of its files
     */
    static SiteStarter processes(Class<? extends Site> main, int events, String... more) {
        // Several beside each other on a small machine: modest in threads, and for a short run in compiling too.
        List<String> flags = new ArrayList<>(List.of("-Xmx512m", "-XX:+UseSerialGC"));
        if (events < LONG_RUN) {
            flags.add("-XX:TieredStopAtLevel=1");
        }
        return (label, directory) -> {
            List<String> arguments = new ArrayList<>(List.of(FleetJob.plain(label), directory.toString()));
            arguments.addAll(List.of(more));
            return ChildProcess.start("site " + label, flags, main, arguments, directory.resolve("errors.log"));
        };
    }
}
