// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.examples.recipes.Cluster.Member;

/** Sets and resets flags, while each process has other defaults. A read has to return a write that no other has replaced. */
final class FlagsJob implements Cluster.Job<FeatureFlags> {

    private static final int FLAGS = 4;

    private record Write(int number, Optional<String> value, Set<Integer> replaces) {}

    private final Map<String, List<Write>> ledger = new HashMap<>();
    private int values;

    @Override
    public FeatureFlags start(Member<FeatureFlags> member) {
        return new FeatureFlags(member.replica, () -> true);
    }

    @Override
    public void work(Cluster<FeatureFlags> cluster) {
        if (cluster.random.nextInt(5) > 0) {
            return;
        }
        Member<FeatureFlags> member = cluster.anyMember();
        String flag = "flag-" + cluster.random.nextInt(FLAGS);
        Optional<String> value = cluster.random.nextInt(4) == 0 ? Optional.empty() : Optional.of("value-" + values++);
        value.ifPresentOrElse(it -> member.job.set(flag, it), () -> member.job.reset(flag));
        Set<Integer> replaces = latest(member, flag).stream().map(Write::number).collect(Collectors.toSet());
        ledger.computeIfAbsent(flag, first -> new ArrayList<>())
                .add(new Write(cluster.wroteAt(member), value, replaces));
    }

    private List<Write> latest(Member<FeatureFlags> member, String flag) {
        Map<Integer, Write> latest = new HashMap<>();
        for (Write write : ledger.getOrDefault(flag, List.of())) {
            if (member.knows(write.number())) {
                latest.keySet().removeAll(write.replaces());
                latest.put(write.number(), write);
            }
        }
        return List.copyOf(latest.values());
    }

    @Override
    public void check(Cluster<FeatureFlags> cluster, Member<FeatureFlags> member) {
        String flag = "flag-" + cluster.random.nextInt(FLAGS);
        String ownDefault = "default of " + member.replica.id();
        List<String> allowed = latest(member, flag).stream()
                .map(write -> write.value().orElse(ownDefault))
                .toList();
        String found = member.job.get(flag, ownDefault);
        assertTrue(
                allowed.isEmpty() ? found.equals(ownDefault) : allowed.contains(found),
                () -> flag + " is " + found + " instead of one of " + allowed);
        cluster.reachedBy(member).forEach(peer -> assertEquals(found, peer.job.get(flag, ownDefault)));
    }
}
