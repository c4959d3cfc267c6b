// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/** A process with all six recipes and default timers. It answers each command on its input with one line. */
final class AllJobsProcess {

    static final Duration LEASE = Duration.ofSeconds(15);
    static final int LIMIT = 20;

    /* The windows begin at multiples of their length since 1970, so the clock of the limit begins with the test. */
    private static final Duration WINDOW = Duration.ofDays(1);

    private final GossipNode node;
    private final Presence presence;
    private final RateLimit limit;
    private final ServiceRegistry registry;
    private final DenyList denyList;
    private final FeatureFlags flags;
    private final Leaderboard board;
    private final List<String> heard = new CopyOnWriteArrayList<>();

    private AllJobsProcess(GossipNode node, Pod pod, long startOfTest) {
        Replica replica = node.replica();
        Clock clock = Clock.systemUTC();
        this.node = node;
        presence = pod.manage(new Presence(replica, LEASE));
        pod.manage(new PresenceWatcher(replica, (user, isOnline) -> heard.add((isOnline ? "+" : "-") + user)));
        limit = new RateLimit(replica, Clock.offset(clock, Duration.ofMillis(-startOfTest)), "api", LIMIT, WINDOW);
        registry = pod.manage(new ServiceRegistry(replica, clock, "chat", LEASE));
        registry.register(replica.name(), node.address().toString());
        denyList = new DenyList(replica, clock, Duration.ofMinutes(2));
        flags = new FeatureFlags(replica, node::hasData);
        board = pod.manage(new Leaderboard(replica, clock, "game", 10, top -> {}));
        pod.every(LEASE.dividedBy(3), presence::heartbeat);
        pod.every(LEASE.dividedBy(3), registry::heartbeat);
    }

    /** Takes the name of the pod, that of its cluster, the start of the test in milliseconds, and the seeds. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        GossipNode node = GossipNode.builder(Replica.builder(arguments[0]).open())
                .cluster(arguments[1])
                .seeds(Arrays.copyOfRange(arguments, 3, arguments.length))
                .start();
        Pod pod = new Pod(node, Duration.ofMinutes(2));
        Runtime.getRuntime().addShutdownHook(new Thread(pod::close));
        AllJobsProcess process = new AllJobsProcess(node, pod, Long.parseLong(arguments[2]));
        System.out.println(node.address());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null && !line.equals("exit"); line = input.readLine()) {
            System.out.println(process.answer(line.split(" ", -1)));
        }
        System.exit(0);
    }

    private Object answer(String[] words) {
        Instant inAnHour = Instant.now().plusSeconds(3600);
        return switch (words[0]) {
            case "connect" -> confirmed(() -> presence.connected(words[1], "tab"));
            case "revoke" -> confirmed(() -> denyList.revoke(words[1], inAnHour));
            case "set" -> confirmed(() -> flags.set(words[1], words[2]));
            case "score" -> confirmed(() -> board.add(words[1], words[2], Integer.parseInt(words[3]), inAnHour));
            case "allow" -> {
                boolean passes = limit.allow(words[1]);
                node.confirm(2, Duration.ofMinutes(1)).join();
                yield passes;
            }
            case "online" -> new TreeSet<>(presence.online());
            case "heard" -> heard.stream().filter(it -> it.endsWith(words[1])).toList();
            case "instances" -> new TreeMap<>(registry.instances());
            case "revoked" -> denyList.isRevoked(words[1]);
            case "flag" -> flags.get(words[1], "default");
            case "top" ->
                board.top().stream().map(it -> it.player() + "=" + it.points()).toList();
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        };
    }

    private String confirmed(Runnable change) {
        node.confirm(2, Duration.ofMinutes(1), change).join();
        return "done";
    }
}
