// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.parts.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica warns once when a few hundred identities have changed its data and have ended. */
final class ReplicaIdWarningTest {
    private static final Logger LOGGER = Logger.getLogger("org.crdt4j.replica");

    private final Filter before = LOGGER.getFilter();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void capture() {
        LOGGER.setFilter(line -> !(line.getMessage().contains("leave replica IDs behind")
                && warnings.add(new SimpleFormatter().formatMessage(line))));
    }

    @AfterEach
    void restore() {
        LOGGER.setFilter(before);
    }

    private static List<ReplicaId> receiveFromNewProcesses(Replica keeper, int count) {
        List<ReplicaId> replicaIds = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            Replica pod = Replica.builder("pod").open();
            pod.onPush(keeper::receive);
            pod.counter("sold").increment();
            replicaIds.add(pod.id());
        }
        keeper.digest();
        return replicaIds;
    }

    @Test
    void identitiesOfEndedProcesses_areReportedOnceWithTheThreeCauses_retiredOrNot() {
        Replica keeper = Replica.builder("keeper").open();
        receiveFromNewProcesses(keeper, 20).forEach(keeper.parts().succession()::retireAbsent);
        receiveFromNewProcesses(keeper, 278);
        assertEquals(List.of(), warnings);
        receiveFromNewProcesses(keeper, 1);
        receiveFromNewProcesses(keeper, 10);
        assertEquals(1, warnings.size());
        assertTrue(
                warnings.get(0)
                        .matches("keeper: 300 replica IDs .*killed.*before awaitData.*storage is not used again.*"),
                warnings::toString);
        assertEquals(309, keeper.counter("sold").value());
    }

    @Test
    void membersOfALargeCluster_countOnlyWhenTheyHaveEnded() {
        Replica keeper = Replica.builder("keeper").open();
        Map<ReplicaId, Boolean> members = new HashMap<>();
        keeper.parts().succession().membersFrom(() -> members);
        Subscription joining = keeper.parts().succession().hasDataWhen(() -> false);
        receiveFromNewProcesses(keeper, 310).forEach(member -> members.put(member, true));
        joining.close();
        keeper.digest();
        assertEquals(List.of(), warnings);
        members.replaceAll((member, runs) -> false);
        keeper.digest();
        assertEquals(1, warnings.size());
    }

    @Test
    void spaceWithManyDevices_isNoWarning() {
        ReplicaBuilder builder = Replica.builder("space");
        builder.role = Role.HOSTED;
        receiveFromNewProcesses(builder.open(), 310);
        assertEquals(List.of(), warnings);
    }
}
