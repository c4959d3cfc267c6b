// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/** The posts by time, and which of them wait for a parent. Only {@link #with} assigns the fields, those of its new copy. */
final class FeedIndex implements Index<FeedIndex> {

    static final FeedIndex EMPTY = new FeedIndex();

    /* Each summary is in one of these three. The last has deleted posts, and edits whose post has not come. */
    private SortedTree<TimedKey, PostSummary> shown = SortedTree.empty();
    private SortedTree<TimedKey, PostSummary> waiting = SortedTree.empty();
    private SortedTree<TimedKey, PostSummary> hidden = SortedTree.empty();
    /* The shown and the deleted posts by ID. A reply to one of them does not wait. */
    private SortedTree<String, PostSummary> present = SortedTree.empty();
    /* For each ID, the replies that depend on it. */
    private SortedTree<String, SortedTree<String, PostSummary>> replies = SortedTree.empty();

    SortedTree<TimedKey, PostSummary> shown() {
        return shown;
    }

    Optional<PostSummary> shown(String id) {
        return Optional.ofNullable(present.get(id)).filter(post -> post.content() != null);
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

    SortedTree<String, PostSummary> repliesTo(String id) {
        SortedTree<String, PostSummary> found = replies.get(id);
        return found == null ? SortedTree.empty() : found;
    }

    @Override
    public FeedIndex with(List<Change> changes) {
        FeedIndex next = new FeedIndex();
        next.shown = shown;
        next.waiting = waiting;
        next.hidden = hidden;
        next.present = present;
        next.replies = replies;
        for (Change change : changes) {
            next.replace(
                    change.key(), PostSummary.LAYOUT.read(change.before()), PostSummary.LAYOUT.read(change.after()));
        }
        return next;
    }

    /* A thread can be as deep as the feed is long, so this does not recurse. */
    private void replace(String id, @Nullable PostSummary before, @Nullable PostSummary after) {
        String formerParent = before == null ? null : before.awaited();
        if (formerParent != null) {
            SortedTree<String, PostSummary> rest = repliesTo(formerParent).without(id);
            replies = rest.isEmpty() ? replies.without(formerParent) : replies.with(formerParent, rest);
        }
        String parent = after == null ? null : after.awaited();
        if (after != null && parent != null) {
            replies = replies.with(parent, repliesTo(parent).with(id, after));
        }
        Deque<String> changed = new ArrayDeque<>(1);
        move(id, before, after, changed);
        while (!changed.isEmpty()) {
            repliesTo(changed.remove()).forEach((reply, post) -> move(reply, post, post, changed));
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
