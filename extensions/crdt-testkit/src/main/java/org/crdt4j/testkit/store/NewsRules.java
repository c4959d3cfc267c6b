// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import static org.crdt4j.testkit.store.Trial.append;
import static org.crdt4j.testkit.store.Trial.bytes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Changed;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.spaces.store.Store.Subscription;

/** The laws of the feed and of listeners. */
final class NewsRules {
    private NewsRules() {}

    static void addTo(Map<String, StoreLaws.Rule> rules) {
        rules.put("TheFeedHasChangesAndDeletions", NewsRules::theFeedHasChangesAndDeletions);
        rules.put("TheFeedMissesNoCommit", NewsRules::theFeedMissesNoCommit);
        rules.put("ListenersHearCommitsAndSignals", NewsRules::listenersHearCommitsAndSignals);
    }

    /** Reads the feed to its end, and returns the latest heads. */
    private static Map<String, Head> follow(Trial t, AtomicLong position, int limit) {
        Map<String, Head> heads = new HashMap<>();
        for (List<Changed> page = t.store.feed(position.get(), limit);
                !page.isEmpty();
                page = t.store.feed(position.get(), limit)) {
            t.holds("a page has a limit", page.size() <= limit);
            for (Changed each : page) {
                t.holds("positions rise", position.getAndSet(each.position()) < each.position());
                heads.put(each.space(), each.head());
            }
        }
        return heads;
    }

    private static void theFeedHasChangesAndDeletions(Trial t) throws FencedException {
        AtomicLong position = new AtomicLong();
        Map<String, Head> all = new HashMap<>(t.lease()
                .append(IntStream.range(0, 1100)
                        .mapToObj(n -> append("s" + n, 0, "x"))
                        .toList()));
        t.equal("all spaces, also when a page ends within a commit", all, follow(t, position, 300));
        t.store.snapshot("s1", all.getOrDefault("s1", Head.NONE), bytes("x"));
        t.equal("a snapshot is no change", Map.of(), follow(t, position, 9));
        Map<String, Head> later = Map.of("s2", t.write("s2", "y"), "s3", t.store.delete("s3"));
        t.equal("only what changed since", later, follow(t, position, 1));
        all.putAll(later);
        t.equal("each reader has its own position", all, follow(t, new AtomicLong(), 2000));
    }

    private static void theFeedMissesNoCommit(Trial t) throws Exception {
        Set<String> spaces = ConcurrentHashMap.newKeySet();
        List<Trial.Action> actions = new ArrayList<>();
        for (int writer = 0; writer < 3; writer++) {
            Lease lease = t.store.lease(Trial.LONG);
            actions.add(() -> {
                for (int round = 0; round < 20; round++) {
                    List<Append> batch = List.of(append("hot", 0, "x"), append(lease.identity() + "/" + round, 0, "x"));
                    spaces.addAll(lease.append(batch.subList(round % 2, 2)).keySet());
                }
            });
        }
        actions.add(() -> IntStream.range(0, 20).forEach(otherReader -> t.store.feed(0, 1)));
        AtomicLong position = new AtomicLong();
        Map<String, Head> seen = new HashMap<>();
        t.together(actions, () -> seen.putAll(follow(t, position, 3)));
        t.equal("a reader ends with the head of each space", t.store.heads(spaces), seen);
    }

    private static void listenersHearCommitsAndSignals(Trial t) throws FencedException {
        Set<String> heard = ConcurrentHashMap.newKeySet();
        Store.Listener listener = new Store.Listener() {
            @Override
            public void changed(String space, long tag, long writer) {
                heard.add(space + " " + tag + " " + writer);
            }

            @Override
            public void signalled(String space, byte[] data) {
                heard.add(space + " " + data.length);
            }

            @Override
            public void listening() {
                heard.add("listening");
            }
        };
        Consumer<String> hear = news ->
                t.await("the listener hears " + news, () -> Optional.of(news).filter(heard::contains));
        Subscription subscription = t.store.listen(listener);
        hear.accept("listening");
        hear.accept("a b " + t.write("a b", "x").tag() + " " + t.lease().identity());
        hear.accept("a b " + t.store.delete("a b").tag() + " 0");
        t.store.signal("room", new byte[Store.MAX_SIGNAL_BYTES]);
        hear.accept("room " + Store.MAX_SIGNAL_BYTES);
        t.refused(
                "a larger signal",
                IllegalArgumentException.class,
                () -> t.store.signal("room", new byte[Store.MAX_SIGNAL_BYTES + 1]));
        t.equal("a signal is not stored", Head.NONE, t.store.read("room", 0).head());
        subscription.close();
        t.store.signal("late", bytes("x"));
        t.holds("a closed subscription hears nothing", !heard.contains("late 1"));
    }
}
