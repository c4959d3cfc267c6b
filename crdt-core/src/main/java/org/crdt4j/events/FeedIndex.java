// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/** The posts by time, and which of them wait for a parent. Only {@link #with} assigns the fields, those of its new copy. */
final class FeedIndex implements Index<FeedIndex> {

    static final FeedIndex EMPTY = new FeedIndex();

    /* Inserting a post takes several times as long as sorting it. */
    private static final int FEW_CHANGES = 64;

    /** The place of a reply: by its parent, and then like a post. */
    private record ReplyKey(String parent, TimedKey place) implements Comparable<ReplyKey> {
        @Override
        public int compareTo(ReplyKey other) {
            int order = parent.compareTo(other.parent);
            return order != 0 ? order : place.compareTo(other.place);
        }
    }

    private record Placed(TimedKey place, PostSummary post) {
        String id() {
            return place.key();
        }
    }

    /* Each summary is in one of these three. The last has deleted posts, and edits whose post has not come. */
    private SortedTree<TimedKey, PostSummary> shown = SortedTree.empty();
    private SortedTree<TimedKey, PostSummary> waiting = SortedTree.empty();
    private SortedTree<TimedKey, PostSummary> hidden = SortedTree.empty();
    /* The shown and the deleted posts by ID. A reply to one of them does not wait. */
    private SortedTree<String, PostSummary> present = SortedTree.empty();
    /* The replies that are shown or wait. */
    private SortedTree<ReplyKey, PostSummary> replies = SortedTree.empty();
    /* The deleted posts whose content is still in a concurrent value. */
    private SortedTree<String, PostSummary> unerased = SortedTree.empty();

    SortedTree<TimedKey, PostSummary> shown() {
        return shown;
    }

    @Nullable
    PostSummary shown(String id) {
        PostSummary post = present.get(id);
        return post == null || post.content() == null ? null : post;
    }

    List<String> waitingBefore(Instant limit) {
        return TimedKey.before(limit, waiting);
    }

    List<String> allBefore(Instant limit) {
        List<String> ids = new ArrayList<>(waitingBefore(limit));
        ids.addAll(TimedKey.before(limit, shown));
        ids.addAll(TimedKey.before(limit, hidden));
        return ids;
    }

    List<String> unerased() {
        List<String> ids = new ArrayList<>();
        unerased.forEach((id, post) -> ids.add(id));
        return ids;
    }

    /** Visits the replies to a post from a place on, also those that wait, until the visitor returns false. */
    void visitReplies(String parent, TimedKey start, BiPredicate<String, PostSummary> visitor) {
        if (replies.isEmpty()) {
            return;
        }
        for (Map.Entry<ReplyKey, PostSummary> entry : replies.from(new ReplyKey(parent, start))) {
            if (!entry.getKey().parent.equals(parent)
                    || !visitor.test(entry.getKey().place.key(), entry.getValue())) {
                return;
            }
        }
    }

    /** Returns the replies that are shown only while a post is present. */
    List<Map.Entry<String, PostSummary>> dependentsOf(String parent) {
        List<Map.Entry<String, PostSummary>> found = new ArrayList<>(0);
        visitReplies(
                parent,
                TimedKey.firstAt(Instant.MIN),
                (id, post) -> post.awaited() == null || found.add(Map.entry(id, post)));
        return found;
    }

    private int size() {
        return shown.size() + waiting.size() + hidden.size();
    }

    @Override
    public boolean canApply(List<Change> changes) {
        return changes.size() <= FEW_CHANGES + size() / 2;
    }

    @Override
    public FeedIndex with(List<Change> changes) {
        FeedIndex next = new FeedIndex();
        if (size() == 0) {
            next.sort(changes);
            return next;
        }
        next.shown = shown;
        next.waiting = waiting;
        next.hidden = hidden;
        next.present = present;
        next.replies = replies;
        next.unerased = unerased;
        for (Change change : changes) {
            PostSummary after = PostSummary.LAYOUT.read(change.after());
            next.replace(change.key(), PostSummary.LAYOUT.read(change.before()), after);
            next.unerased = after != null && PostSummary.isUnerased(change.after())
                    ? next.unerased.with(change.key(), after)
                    : next.unerased.without(change.key());
        }
        return next;
    }

    /** Fills an empty index by sorting. */
    private void sort(List<Change> all) {
        List<Placed> free = new ArrayList<>(all.size());
        List<Placed> withoutContent = new ArrayList<>();
        List<Placed> withParent = new ArrayList<>();
        Map<String, List<Placed>> byAwaited = new HashMap<>();
        for (Change change : all) {
            PostSummary post = PostSummary.LAYOUT.read(change.after());
            if (post == null) {
                continue;
            }
            Placed placed = new Placed(new TimedKey(post.time(), change.key()), post);
            String awaited = post.awaited();
            if (awaited != null) {
                byAwaited.computeIfAbsent(awaited, parent -> new ArrayList<>(1)).add(placed);
            } else if (post.content() == null || post.parent() != null) {
                free.add(placed);
            }
            if (post.content() == null || post.parent() == null) {
                withoutContent.add(placed);
            } else if (post.repliesTo() != null) {
                withParent.add(placed);
            }
            unerased = PostSummary.isUnerased(change.after()) ? unerased.with(change.key(), post) : unerased;
        }
        for (int next = 0; next < free.size() && !byAwaited.isEmpty(); next++) {
            List<Placed> freed = byAwaited.remove(free.get(next).id());
            free.addAll(freed == null ? List.of() : freed);
        }
        List<Placed> stillWaiting = new ArrayList<>();
        byAwaited.values().forEach(stillWaiting::addAll);
        List<Placed> visible = new ArrayList<>(free);
        visible.removeIf(placed -> placed.post.content() == null);
        shown = tree(visible, Placed::place);
        waiting = tree(stillWaiting, Placed::place);
        hidden = tree(withoutContent, Placed::place);
        present = tree(free, Placed::id);
        List<Map.Entry<ReplyKey, PostSummary>> keyed = new ArrayList<>(withParent.size());
        withParent.forEach(placed ->
                keyed.add(Map.entry(new ReplyKey(String.valueOf(placed.post.parent()), placed.place), placed.post)));
        keyed.sort(Map.Entry.comparingByKey());
        replies = SortedTree.ofSorted(Comparator.naturalOrder(), keyed, Map.Entry::getKey, Map.Entry::getValue);
    }

    private static <K extends Comparable<K>> SortedTree<K, PostSummary> tree(
            List<Placed> posts, Function<Placed, K> key) {
        if (posts.isEmpty()) {
            return SortedTree.empty();
        }
        posts.sort(Comparator.comparing(key));
        return SortedTree.ofSorted(Comparator.naturalOrder(), posts, key, Placed::post);
    }

    /* A thread can be as deep as the feed is long, so this does not recurse. */
    private void replace(String id, @Nullable PostSummary before, @Nullable PostSummary after) {
        String formerParent = before == null ? null : before.repliesTo();
        if (before != null && formerParent != null) {
            replies = replies.without(new ReplyKey(formerParent, new TimedKey(before.time(), id)));
        }
        String parent = after == null ? null : after.repliesTo();
        if (after != null && parent != null) {
            replies = replies.with(new ReplyKey(parent, new TimedKey(after.time(), id)), after);
        }
        Deque<String> changed = new ArrayDeque<>(1);
        move(id, before, after, changed);
        while (!changed.isEmpty()) {
            dependentsOf(changed.remove())
                    .forEach(reply -> move(reply.getKey(), reply.getValue(), reply.getValue(), changed));
        }
    }

    /** Puts a post into its group, and adds its ID to the queue if its replies have to move too. */
    private void move(String id, @Nullable PostSummary before, @Nullable PostSummary after, Deque<String> changed) {
        int count = present.size();
        if (before != null) {
            TimedKey place = new TimedKey(before.time(), id);
            shown = shown.without(place);
            waiting = waiting.without(place);
            hidden = hidden.without(place);
            present = present.without(id);
        }
        if (after != null) {
            add(new TimedKey(after.time(), id), after);
        }
        if (present.size() != count) {
            changed.add(id);
        }
    }

    private void add(TimedKey place, PostSummary post) {
        String parent = post.awaited();
        if (post.content() == null) {
            hidden = hidden.with(place, post);
            present = present.with(place.key(), post);
        } else if (post.parent() == null) {
            hidden = hidden.with(place, post);
        } else if (parent != null && present.get(parent) == null) {
            waiting = waiting.with(place, post);
        } else {
            shown = shown.with(place, post);
            present = present.with(place.key(), post);
        }
    }
}
