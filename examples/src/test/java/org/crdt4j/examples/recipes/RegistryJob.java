// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.examples.recipes.Cluster.Member;
import org.jspecify.annotations.Nullable;

/** Registers each process with a new address, under the name of its pod and under a name that is never used again. */
final class RegistryJob implements Cluster.Job<ServiceRegistry> {

    private final Duration lease;
    private final Map<Member<ServiceRegistry>, String> addresses = new HashMap<>();
    private final Map<String, Integer> deregistered = new HashMap<>();
    private @Nullable Cluster<ServiceRegistry> running;

    RegistryJob(Duration lease) {
        this.lease = lease;
    }

    @Override
    public ServiceRegistry start(Member<ServiceRegistry> member) {
        String address = "10.0.0.1:" + (1024 + addresses.size());
        addresses.put(member, address);
        ServiceRegistry registry = new ServiceRegistry(member.replica, member.clock, "billing", lease);
        registry.register("pod-" + member.pod, address);
        registry.register("at/" + address, address);
        return registry;
    }

    @Override
    public void heartbeat(Member<ServiceRegistry> member) {
        member.job.heartbeat();
    }

    @Override
    public void work(Cluster<ServiceRegistry> cluster) {
        running = cluster;
    }

    @Override
    public void check(Cluster<ServiceRegistry> cluster, Member<ServiceRegistry> member) {
        Map<String, String> expected = new HashMap<>();
        for (Member<ServiceRegistry> peer : cluster.reachedBy(member)) {
            expected.put("pod-" + peer.pod, addresses.get(peer));
            expected.put("at/" + addresses.get(peer), addresses.get(peer));
        }
        Map<String, String> found = member.job.instances();
        if (!cluster.hasJumpingClocks()) {
            expected.forEach((name, address) -> assertEquals(address, found.get(name), name));
        } else if (!cluster.sinceLastFault().isZero()) { // a heartbeat has followed the last start
            cluster.reachedBy(member).stream()
                    .map(addresses::get)
                    .forEach(address -> assertEquals(address, found.get("at/" + address)));
        }
        for (String address : found.values()) {
            Integer write = deregistered.get(address);
            assertFalse(write != null && member.knows(write), () -> address + " has deregistered");
        }
        // After a restart from a storage, a lease can last longer by the maxSkew of one minute.
        if (!cluster.hasJumpingClocks() && cluster.sinceLastFault().compareTo(lease.plusMinutes(1)) > 0) {
            assertEquals(expected, found);
        }
    }

    @Override
    public void stop(Member<ServiceRegistry> member) {
        member.job.close();
        member.job.heartbeat(); // a timer that fires late must not register it again
        deregistered.put(addresses.get(member), Objects.requireNonNull(running).wroteAt(member));
    }
}
