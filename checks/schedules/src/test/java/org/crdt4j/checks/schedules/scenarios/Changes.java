// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;

/** Two objects of drawn types, a few changes of them that come in drawn ways, and the results of all reads after each step. */
final class Changes {

    static final int READS = 8;

    private static final List<String> WAYS = List.of(
            "write",
            "transaction",
            "transaction",
            "rollback",
            "push",
            "atomicPush",
            "state",
            "atomicState",
            "delete",
            "pushedDelete",
            "compact",
            "compactAll");

    final List<byte[]> initial;
    final List<Consumer<Replica>> steps = new ArrayList<>();

    /** The result of each read of each object, before the first step and after each one. */
    final List<Object[][]> states = new ArrayList<>();

    private final boolean hasEvents;
    private final List<Kind<?>> kinds;
    private final Replica peer;
    private final Replica twin = Replicas.open(1);
    private final List<String> text = new ArrayList<>();

    Changes(Random random, List<Kind<?>> choice) {
        hasEvents = random.nextInt(8) == 0;
        kinds = List.of(pick(random, hasEvents ? Kinds.EVENTS : choice), pick(random, choice));
        int filled = pick(random, Replicas.ARE_SMALL ? List.of(0, 2, 5) : List.of(0, 0, 2, 2, 80));
        text.add(kinds.get(0).name() + " and " + kinds.get(1).name() + " filled=" + filled);
        peer = Replicas.builder(2)
                .recentEventBytes(random.nextBoolean() ? 0 : 1 << 20)
                .open();
        for (int n = 0; n < filled; n++) {
            handle(peer, 0).write(n);
            handle(peer, 1).write(n);
        }
        initial = filled == 0 ? List.of() : peer.deltasSince(twin.version());
        initial.forEach(twin::receive);
        states.add(stateOf(twin));
        for (int number = 1000; number < 1003; number++) {
            int object = random.nextInt(2);
            String way = pick(random, WAYS);
            text.add(way + " " + object);
            for (Consumer<Replica> step : stepsOf(way, object, number)) {
                step.accept(twin);
                steps.add(step);
                states.add(stateOf(twin));
            }
        }
    }

    Kind<?>.Held handle(ReplicaObjects objects, int object) {
        return kinds.get(object).in(objects, "o" + object);
    }

    Object[][] stateOf(Replica replica) {
        Object[][] state = new Object[2][READS];
        for (int object = 0; object < 2; object++) {
            Arrays.setAll(state[object], handle(replica, object)::read);
        }
        return state;
    }

    private List<Consumer<Replica>> stepsOf(String way, int object, int number) {
        Consumer<Replica> single = replica -> handle(replica, object).write(number);
        Consumer<Replica> both = hasEvents
                ? single
                : replica -> replica.update(tx -> {
                    handle(tx, object).write(number);
                    handle(tx, 1 - object).write(number);
                });
        Consumer<Replica> deletion = kinds.get(object).delete() == null
                ? single
                : replica -> handle(replica, object).delete();
        return switch (way) {
            case "write" -> List.of(single);
            case "transaction" -> List.of(both);
            case "delete" -> List.of(deletion);
            case "compact" -> List.of(Replica::compact);
            case "compactAll" -> List.of(replica -> replica.compact(List.of(replica.version())));
            case "rollback" ->
                List.of(replica -> assertThrows(
                        NoSuchElementException.class,
                        () -> replica.update(tx -> {
                            handle(tx, 1).write(number);
                            throw new NoSuchElementException();
                        })));
            case "push" -> fromPeer(single, false);
            case "atomicPush" -> fromPeer(both, false);
            case "pushedDelete" -> fromPeer(deletion, false);
            case "state" -> fromPeer(single, true);
            case "atomicState" -> fromPeer(both, true);
            default -> throw new IllegalArgumentException(way);
        };
    }

    private List<Consumer<Replica>> fromPeer(Consumer<Replica> change, boolean isCatchUp) {
        Replicas.copy(twin, peer);
        List<byte[]> pushed = Replicas.pushes(peer, change);
        return (isCatchUp ? peer.deltasSince(twin.version()) : pushed)
                .stream()
                        .<Consumer<Replica>>map(bytes -> replica -> replica.receive(bytes))
                        .toList();
    }

    @Override
    public String toString() {
        return String.join(", ", text);
    }
}
