// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.ReplicaObjects;

/**
 * Posts with IDs, edits and deletions, in the order of their times, and of their IDs if the times are equal. Thread-safe.
 *
 * <p>The events of a post may come in any order. A deletion wins over everything, any edit over the original, and a
 * later edit over an earlier one. Of two edits with equal times, the one whose bytes have the greater hash wins. If an
 * ID is posted with two times, the earlier one counts.
 *
 * <p>Pages by cursor neither repeat nor skip a post that was there, also across replicas. A late post appears at its
 * own time, which may be on a page that was already read. A page takes time for its size and the logarithm of the feed's.
 *
 * @param <V> the content of a post; it must be immutable, and of a class that the codec knows
 */
public final class Feed<V> {

    private final EventTable table;
    private final Duration keep;
    private final Duration replyWait;

    /**
     * A post with its latest content.
     *
     * @param time the time of the post, which an edit does not change
     * @param parent the ID of the post that it answers
     * @param edited the time of its latest edit
     */
    public record Post<V>(String id, V value, Instant time, Optional<String> parent, Optional<Instant> edited) {

        /** {@return the place of this post, as a text that stays valid when the post is deleted} It contains the ID. */
        public String cursor() {
            return time.getEpochSecond() + "." + time.getNano() + "." + id;
        }
    }

    private Feed(EventTable table, Duration keep, Duration replyWait) {
        this.table = table;
        this.keep = Lateness.checked(keep, "keep");
        this.replyWait = Lateness.checked(replyWait, "replyWait");
    }

    /**
     * Returns the feed with a name in a replica, a space, Kafka's objects or a transaction. A reply waits for its parent
     * for as long as that may be late.
     *
     * @param keep for how long after its time a post is shown
     */
    public static <V> Feed<V> of(ReplicaObjects objects, String name, Lateness lateness, Duration keep) {
        return new Feed<>(new EventTable(objects, name, lateness), keep, lateness.late());
    }

    /** {@return the same feed, whose upkeep shows a reply without its parent when the reply is older than a given time} */
    public Feed<V> withReplyWait(Duration replyWait) {
        return new Feed<>(table, keep, replyWait);
    }

    /** Records a post. */
    public Arrival post(String id, V value, Instant time) {
        return add(id, "", value, time);
    }

    /** Records a post that is shown once its parent is shown or deleted, or once {@link #upkeep} has ended its wait. */
    public Arrival reply(String id, String parent, V value, Instant time) {
        return add(id, Keys.checked(parent, "parent"), value, time);
    }

    private Arrival add(String id, String parent, V value, Instant time) {
        return accept(
                id,
                new PostSummary(time, parent, table.payload(value, time), false, false),
                known -> known.parent() != null);
    }

    /** Records new content for a post. The time is that of the edit. */
    public Arrival edit(String id, V value, Instant time) {
        PostSummary event = new PostSummary(time, null, table.payload(value, time), true, false);
        return accept(
                id, event, known -> known.content() == null || known.join(event).equals(known));
    }

    /** Deletes a post and its content. Its replies stay. The time is that of the deletion. */
    public Arrival delete(String id, Instant time) {
        return accept(id, new PostSummary(time, null, null, false, false), known -> known.content() == null);
    }

    private Arrival accept(String id, PostSummary event, Predicate<PostSummary> hasEvent) {
        Keys.checked(id, "id");
        return table.update(rows -> rows.accept(id, PostSummary.LAYOUT, event, event.time(), hasEvent));
    }

    /** {@return a post, if the pages show it} */
    public Optional<Post<V>> get(String id) {
        Objects.requireNonNull(id, "id");
        Instant oldest = table.now().minus(keep);
        return table.index(FeedIndex.EMPTY)
                .shown(id)
                .filter(post -> !post.time().isBefore(oldest))
                .map(post -> postOf(id, post));
    }

    /** {@return up to {@code size} posts, the newest first} */
    public List<Post<V>> newest(int size) {
        return pageBefore(new TimedKey(Instant.MAX, ""), size);
    }

    /**
     * Returns up to {@code size} posts that are older than a cursor, the newest first. A shorter page is the last.
     *
     * @param cursor the {@link Post#cursor} of the last post of the previous page
     * @throws IllegalArgumentException if the text is no cursor
     */
    public List<Post<V>> before(String cursor, int size) {
        return pageBefore(parse(cursor), size);
    }

    private List<Post<V>> pageBefore(TimedKey place, int size) {
        if (size < 1) {
            throw new IllegalArgumentException("a page has at least one post: " + size);
        }
        SortedTree<TimedKey, PostSummary> shown = table.index(FeedIndex.EMPTY).shown();
        int end = shown.rank(place);
        int start = Math.max(end - size, shown.rank(new TimedKey(table.now().minus(keep), "")));
        List<Post<V>> page = new ArrayList<>();
        for (Map.Entry<TimedKey, PostSummary> entry : shown.fromRank(start)) {
            if (start + page.size() >= end) {
                break;
            }
            page.add(postOf(entry.getKey().key(), entry.getValue()));
        }
        Collections.reverse(page);
        return Collections.unmodifiableList(page);
    }

    private static TimedKey parse(String cursor) {
        String refusal = "the text is no cursor of a feed: pass the cursor() of a post";
        String[] parts = cursor.split("\\.", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException(refusal);
        }
        try {
            return new TimedKey(Instant.ofEpochSecond(Long.parseLong(parts[0]), Integer.parseInt(parts[1])), parts[2]);
        } catch (NumberFormatException | DateTimeException | ArithmeticException malformed) {
            throw new IllegalArgumentException(refusal, malformed);
        }
    }

    @SuppressWarnings("unchecked") // as in a map, the caller chooses the class of the values
    private Post<V> postOf(String id, PostSummary post) {
        Payload content = Objects.requireNonNull(post.content());
        return new Post<>(
                id,
                (V) content.value(),
                post.time(),
                Optional.ofNullable(post.parent()).filter(parent -> !parent.isEmpty()),
                post.isEdited() ? Optional.of(content.time()) : Optional.empty());
    }

    /** Shows the replies that have waited long enough, and frees the memory of old posts. Call it periodically. */
    public void upkeep() {
        Instant now = table.beginUpkeep();
        Instant limit = table.lateness.closedBefore(now).minus(keep);
        FeedIndex index = table.index(FeedIndex.EMPTY);
        List<String> old = index.allBefore(limit);
        List<String> released = new ArrayList<>(index.waitingBefore(now.minus(replyWait)));
        /* A reply must not begin to wait again when its parent is dropped. */
        old.forEach(id -> index.repliesTo(id).forEach((reply, post) -> released.add(reply)));
        table.updateEach(released, PostSummary.LAYOUT, (rows, id, post) -> {
            if (post.awaited() != null && !post.time().isBefore(limit)) {
                rows.put(id, post.released());
            }
        });
        table.updateEach(old, PostSummary.LAYOUT, (rows, id, post) -> {
            if (post.time().isBefore(limit)) {
                rows.remove(id);
            }
        });
    }
}
