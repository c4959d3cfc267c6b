// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Objects;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** Logs where the node listens, whom it looks for, and where its replica keeps the data. */
final class StartLine {

    private volatile @Nullable Path directory;

    /** Notes the directory that was opened, which can differ from the property; see {@link StorageDirectory}. */
    void storageIsIn(Path opened) {
        directory = opened.toAbsolutePath();
    }

    /** A node does not tell its seeds and its cluster, so the line has those of the properties, and says if code may have changed them. */
    void log(GossipNode node, CrdtProperties.Node settings, boolean isCustomized) {
        String line = node.replica().name() + " listens on " + node.address()
                + (settings.advertise() == null ? "" : " and advertises " + settings.advertise())
                + "; seeds: " + (settings.seeds().isEmpty() ? "none" : String.join(", ", settings.seeds()))
                + "; cluster: " + settings.cluster()
                + "; storage: " + storageOf(node.replica())
                + (isCustomized ? "; a GossipNodeCustomizer may have added seeds or changed the cluster" : "");
        System.getLogger("org.crdt4j.spring").log(Level.INFO, line);
    }

    private String storageOf(Replica replica) {
        if (replica.parts().succession().isEphemeral()) {
            return "none";
        }
        return Objects.toString(directory, "set by the application");
    }
}
