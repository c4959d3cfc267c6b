// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of a released version to the current one, node by node, with the same directories and without interruption. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("thresholds")
final class RollingUpgradeTest {
    private static final List<String> NAMES = List.of("dublin", "madrid", "oslo");

    @TempDir
    private Path directories;

    private final List<AnyNode> nodes = new ArrayList<>();
    private final TreeSet<String> sold = new TreeSet<>();

    @AfterEach
    void stop() {
        nodes.forEach(AnyNode::stop);
    }

    @Test
    void eachNodeIsReplaced_nothingIsLost() throws Exception {
        for (String name : NAMES) {
            nodes.add(started(ReleasedVersion.last().start(AnyNode.class, NodeProgram.class), name));
        }
        sell("before", nodes);
        for (int replaced = 0; replaced < NAMES.size(); replaced++) {
            nodes.get(replaced).stop();
            List<AnyNode> others = new ArrayList<>(nodes);
            others.remove(replaced);
            sell("without " + NAMES.get(replaced), others);
            nodes.set(replaced, started(new NodeProgram(), NAMES.get(replaced)));
            sell("after " + NAMES.get(replaced), nodes);
        }
        for (AnyNode node : nodes) {
            assertEquals(0, node.refusals());
        }
    }

    private AnyNode started(AnyNode node, String name) {
        List<String> seeds = nodes.stream()
                .map(AnyNode::address)
                .filter(address -> !address.isEmpty())
                .toList();
        node.start(directories.resolve(name), name, seeds);
        return node;
    }

    /** Sells something on each of these nodes, and waits until all of them have all sales. */
    private void sell(String when, List<AnyNode> running) throws InterruptedException {
        for (AnyNode node : running) {
            for (int i = 0; i < 20; i++) {
                String order = when + " " + nodes.indexOf(node) + "-" + i;
                node.sell(order);
                sold.add(order);
            }
        }
        List<String> versions = running.stream().map(AnyNode::version).toList();
        for (AnyNode node : running) {
            for (String version : versions) {
                assertTrue(node.await(version));
            }
            assertEquals(sold + " " + sold.size(), node.sold());
        }
    }
}
