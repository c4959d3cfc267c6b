// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.message.Rumour;
import org.junit.jupiter.api.Test;

/** The tree that all members compute independently. */
final class HierarchyTest {
    private static Rumour member(ReplicaId id, MemberState state, String address) {
        return new Rumour(id, "n", address, 0, state, null);
    }

    private static List<Rumour> members(int count, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Rumour> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(member(ReplicaId.of(random.nextLong()), MemberState.ALIVE, "host:1"));
        }
        return members;
    }

    private static Map<ReplicaId, ReplicaId> tree(List<Rumour> members) {
        Map<ReplicaId, ReplicaId> above = new HashMap<>();
        members.forEach(member -> above.put(member.replica(), Hierarchy.above(member.replica(), members)));
        return above;
    }

    @Test
    void members_areOneTreeOfFewSteps() {
        for (int count : new int[] {1, 2, 33, 1000}) {
            Map<ReplicaId, ReplicaId> above = tree(members(count, count));
            assertEquals(1, above.values().stream().filter(next -> next == null).count());
            for (ReplicaId member : above.keySet()) {
                int steps = 0;
                for (ReplicaId next = above.get(member); next != null; next = above.get(next)) {
                    steps++;
                }
                assertTrue(steps <= 6, steps + " steps up, " + count + " members");
            }
        }
    }

    @Test
    void memberThatGoes_concernsFewOthers() {
        List<Rumour> members = members(1000, 1);
        Map<ReplicaId, ReplicaId> before = tree(members);
        int departures = Scale.size(20);
        long moved = 0;
        for (int gone = 0; gone < departures; gone++) {
            List<Rumour> rest = new ArrayList<>(members);
            rest.remove(gone);
            Map<ReplicaId, ReplicaId> after = tree(rest);
            moved += after.entrySet().stream()
                    .filter(entry -> before.get(entry.getKey()) != entry.getValue())
                    .count();
        }
        assertTrue(moved < departures * 5L, moved + " members moved for " + departures + " that left");
    }

    @Test
    void memberThatIsGoneOrCannotBeDialed_isAboveNobody() {
        List<Rumour> members = members(50, 1);
        ReplicaId self = members.get(0).replica();
        List<Rumour> useless = new ArrayList<>();
        for (Rumour member : members) {
            useless.add(member(member.replica(), MemberState.DEAD, "host:1"));
            useless.add(member(member.replica(), MemberState.ALIVE, ""));
        }
        assertNull(Hierarchy.above(self, useless));
    }
}
