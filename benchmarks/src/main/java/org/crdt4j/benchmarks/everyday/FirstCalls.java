// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.set.AddWinsSet;

/** The application that {@link StartProbe} starts: it does one small job and ends. It uses no other class of the benchmarks. */
public final class FirstCalls {

    private FirstCalls() {}

    /** Runs the job that the argument names, and ends with 0 if its result is right. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        boolean isRight = switch (arguments[0]) {
            case "floor" -> addsToHashSet();
            case "add" -> newSet().contains("tea");
            case "save" -> savesAndLoads();
            case "write" -> writes(Replica.builder("first").open());
            case "sync" -> syncs();
            default -> throw new IllegalArgumentException("there is no job " + arguments[0]);
        };
        System.exit(isRight ? 0 : 1);
    }

    private static boolean addsToHashSet() {
        Set<String> set = new HashSet<>();
        return set.add("tea");
    }

    private static AddWinsSet<String> newSet() {
        AddWinsSet<String> set = new AddWinsSet<>();
        set.add("tea");
        return set;
    }

    private static boolean savesAndLoads() {
        Codec codec = Codec.standard();
        return codec.load(AddWinsSet.<String>type(), codec.save(newSet())).contains("tea");
    }

    private static boolean writes(Replica replica) {
        replica.counter("visits").increment();
        return replica.counter("visits").value() == 1;
    }

    private static boolean syncs() throws IOException, InterruptedException {
        Replica first = Replica.builder("first").open();
        Replica second = Replica.builder("second").open();
        CountDownLatch arrived = new CountDownLatch(1);
        second.counter("visits").onChange(change -> arrived.countDown());
        GossipNode seed = GossipNode.builder(first).listen("127.0.0.1", 0).start();
        GossipNode.builder(second)
                .listen("127.0.0.1", 0)
                .seeds(seed.address().toString())
                .start();
        return writes(first) && arrived.await(2, TimeUnit.MINUTES);
    }
}
