// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlinkStockTest {

    @Test
    void jobThatResumesInANewProcess_givesTheTrueStock(@TempDir Path folder) throws Exception {
        // The second process gets the second half, and the last line of every other article, so that it reports all
        // articles.
        List<String> lines = RecordedOrders.lines();
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (int index = lines.size() - 1; index >= 0; index--) {
            boolean isLast = reported.add(RecordedOrders.article(lines.get(index)));
            (isLast || index >= lines.size() / 2 ? after : before).add(lines.get(index));
        }
        Path orders = Files.createDirectory(folder.resolve("orders"));
        Path savepoints = folder.resolve("savepoints");
        String target = savepoints.toUri().toString();

        Files.write(orders.resolve("before.csv"), before);
        JobProcess.run(folder, List.of(), FlinkStock.class, orders.toString(), "" + before.size(), target);
        String savepoint;
        try (Stream<Path> written = Files.list(savepoints)) {
            savepoint = written.findFirst().orElseThrow().toUri().toString();
        }
        Files.write(orders.resolve("after.csv"), after);
        assertIterableEquals(
                RecordedOrders.trueResults(),
                JobProcess.run(
                        folder, List.of(), FlinkStock.class, orders.toString(), "" + after.size(), target, savepoint));
    }
}
