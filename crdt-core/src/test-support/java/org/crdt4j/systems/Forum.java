// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Feed;
import org.crdt4j.events.RefusedEvents;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.ReplicaObjects;

/** Posts and replies, which are edited and deleted. A reader goes through all pages. */
public final class Forum implements Application {

    private static final Duration KEEP = Duration.ofDays(7);
    private static final int PAGE = 25;

    /* Events are near multiples of ten minutes, so the clocks of all nodes end a wait in the same step. */
    private static final Duration REPLY_WAIT = Duration.ofMinutes(305);

    private static Feed<Integer> feed(ReplicaObjects replica) {
        return Feed.<Integer>of(replica, "feed", LATENESS, KEEP).withReplyWait(REPLY_WAIT);
    }

    @Override
    public void produce(int number, Instant time, Random random, Consumer<Event> queue) {
        String id = "post-" + number;
        String parent = random.nextBoolean() ? "" : "post-" + (number - 1 - random.nextInt(8));
        queue.accept(new Event(Event.Kind.POSTED, id, parent, random.nextInt(), time));
        for (int hours = 1; random.nextInt(4) == 0; hours++) {
            queue.accept(new Event(Event.Kind.EDITED, id, "", random.nextInt(), time.plus(Duration.ofHours(hours))));
        }
        if (random.nextInt(8) == 0) {
            queue.accept(new Event(Event.Kind.DELETED, id, "", 0, time.plusSeconds(1L << random.nextInt(21))));
        }
    }

    @Override
    public Arrival consume(ReplicaObjects replica, Event event) {
        Feed<Integer> feed = feed(replica);
        return switch (event.kind()) {
            case EDITED -> feed.edit(event.id(), event.number(), event.time());
            case DELETED -> feed.delete(event.id(), event.time());
            default ->
                event.detail().isEmpty()
                        ? feed.post(event.id(), event.number(), event.time())
                        : feed.reply(event.id(), event.detail(), event.number(), event.time());
        };
    }

    @Override
    public boolean countsLate(Event event, Instant now) {
        return event.kind() == Event.Kind.DELETED && !event.time().plus(KEEP).isBefore(now);
    }

    /* A deletion is forgotten with its post, which may be days older. */
    @Override
    public boolean isForgotten(Event event, List<Event> withItsId, Instant now) {
        return event.kind() == Event.Kind.DELETED
                && Event.latest(Event.Kind.POSTED, withItsId)
                        .filter(post ->
                                post.time().plus(KEEP).plus(LATENESS.late()).isBefore(now))
                        .isPresent();
    }

    /* The reads do not show a post that waits or is too old, so this looks at the stored form: it has a parent and content. */
    @Override
    public boolean hasSubject(ReplicaObjects replica, Event event) {
        if (event.kind() != Event.Kind.DELETED) {
            return false;
        }
        Set<List<?>> stored = replica.object("feed", ObservedRemoveMap.of(MultiValueRegister.<List<?>>type()))
                .read(map -> map.get(event.id()).map(MultiValueRegister::value).orElse(Set.of()));
        return stored.stream().anyMatch(post -> post.get(2) != null)
                && stored.stream().allMatch(post -> post.get(3) != null);
    }

    @Override
    public String name() {
        return "feed";
    }

    @Override
    public RefusedEvents refused(ReplicaObjects replica) {
        return feed(replica).refused();
    }

    @Override
    public void delete(ReplicaObjects replica) {
        feed(replica).delete();
    }

    @Override
    public void listen(ReplicaObjects replica, Mirror mirror) {
        feed(replica).onChange(mirror::follow);
    }

    @Override
    public Map<String, ?> read(ReplicaObjects replica, Collection<Event> events) {
        Map<String, Object> shown = new HashMap<>();
        feed(replica).newest(Integer.MAX_VALUE).forEach(post -> shown.put(post.id(), post));
        return shown;
    }

    @Override
    public void upkeep(Site node, Action<Object> outbox, Traffic traffic) {
        feed(node.objects()).upkeep();
    }

    @Override
    public void check(Site node, List<Event> ledger) {
        Map<String, List<Event>> posts = Event.byId(ledger);
        Instant now = node.now();
        Feed<Integer> feed = feed(node.objects());
        List<Feed.Post<Integer>> expected = ledger.stream()
                .filter(event -> event.kind() == Event.Kind.POSTED
                        && !event.time().plus(KEEP).isBefore(now))
                .filter(post -> !isDeleted(posts.get(post.id())) && !waits(post, posts, node.rightTime()))
                .sorted(Comparator.comparing(Event::time)
                        .thenComparing(Event::id)
                        .reversed())
                .map(post -> shown(post, Event.latest(Event.Kind.EDITED, posts.get(post.id()))))
                .filter(post -> !post.time().plus(KEEP).isBefore(node.keptAsOf())
                        || feed.get(post.id()).isPresent())
                .toList();
        List<Feed.Post<Integer>> read = new ArrayList<>();
        List<Feed.Post<Integer>> page = feed.newest(PAGE);
        while (read.addAll(page)) {
            page = feed.before(page.get(page.size() - 1).cursor(), PAGE);
        }
        assertIterableEquals(expected, read);
        List<Feed.Post<Integer>> oldestFirst = new ArrayList<>(expected);
        Collections.reverse(oldestFirst);
        assertIterableEquals(oldestFirst, Application.allPages(cursor -> feed.after(cursor, PAGE), Feed.Post::cursor));
        if (!expected.isEmpty()) {
            Instant date = expected.get(expected.size() / 2).time();
            assertIterableEquals(
                    expected.stream()
                            .filter(post -> post.time().isBefore(date))
                            .limit(PAGE)
                            .toList(),
                    feed.before(Feed.cursorAt(date), PAGE));
            assertIterableEquals(
                    oldestFirst.stream()
                            .filter(post -> !post.time().isBefore(date))
                            .limit(PAGE)
                            .toList(),
                    feed.after(Feed.cursorAt(date), PAGE));
        }
        Map<Optional<String>, List<Feed.Post<Integer>>> replies =
                oldestFirst.stream().collect(Collectors.groupingBy(Feed.Post::parent));
        Set<String> parents = new HashSet<>(posts.keySet());
        replies.keySet().forEach(parent -> parent.ifPresent(parents::add));
        for (String parent : parents) {
            assertIterableEquals(
                    replies.getOrDefault(Optional.of(parent), List.of()),
                    Application.allPages(cursor -> feed.replies(parent, cursor, 2), Feed.Post::cursor),
                    parent);
        }
    }

    private static boolean isDeleted(List<Event> events) {
        return Event.latest(Event.Kind.DELETED, events).isPresent();
    }

    private static boolean waits(Event post, Map<String, List<Event>> posts, Instant now) {
        List<Event> ofParent = posts.getOrDefault(post.detail(), List.of());
        if (post.detail().isEmpty() || post.time().plus(REPLY_WAIT).isBefore(now) || isDeleted(ofParent)) {
            return false;
        }
        return Event.latest(Event.Kind.POSTED, ofParent)
                .map(parent -> waits(parent, posts, now))
                .orElse(true);
    }

    private static Feed.Post<Integer> shown(Event post, Optional<Event> edit) {
        Optional<String> parent = Optional.of(post.detail()).filter(id -> !id.isEmpty());
        return new Feed.Post<>(post.id(), edit.orElse(post).number(), post.time(), parent, edit.map(Event::time));
    }
}
