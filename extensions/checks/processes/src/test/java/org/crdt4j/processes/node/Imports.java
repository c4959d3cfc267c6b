// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** Imports the export of a new replica, which has some changes and so many objects that applying them takes a while. */
final class Imports {
    private static final int CHANGES = 30;
    private static final int OBJECTS = 6_000;
    private static final String PREFIX = "article/";

    private Imports() {}

    /** Returns the id of one of the changes. */
    static String run(ServerNode node) throws IOException {
        List<String> ids = Stream.generate(() -> Writes.begin(node, SpaceName.IMPORTED))
                .limit(CHANGES)
                .toList();
        RandomGenerator random = new Random(node.setup.seed() ^ ids.hashCode());
        Path file = node.setup.folder().resolve(ids.get(0) + ".export");
        try (Replica source = Replica.builder("source").open()) {
            for (int index = 0; index < OBJECTS; index++) {
                source.counter(PREFIX + ids.get(0) + "/" + index).increment();
            }
            for (String id : ids) {
                source.update(transaction ->
                        Content.JOURNAL.record(transaction, Content.randomWorkload(false, random), id, random));
            }
            source.exportTo(file);
        }
        SpaceName.IMPORTED.in(node.spaces()).importFrom(file);
        ids.forEach(id -> Reports.send(Report.Type.CONFIRMED, id));
        Files.delete(file);
        return ids.get(0);
    }

    static boolean isWhole(Spaces spaces, String id) {
        return SpaceName.IMPORTED
                        .in(spaces)
                        .names(PREFIX + id + "/", "", OBJECTS)
                        .size()
                == OBJECTS;
    }

    static int countObjects(Space space) {
        return space.names(PREFIX, "", Integer.MAX_VALUE).size();
    }
}
