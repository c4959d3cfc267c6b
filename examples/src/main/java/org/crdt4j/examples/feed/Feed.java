// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.feed;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.LogChange;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.SourceId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;

/**
 * The feed on the server of one group. Posts arrive in any order and more than once, from the group's readers and from other servers. All
 * servers converge to the same feed: each post once, and after the posts that it replies to.
 *
 * <p>Copies are recognised by the place in the log where the post was first recorded. It identifies the post on all servers, so a post
 * counts once however many servers accept it, and other posts can refer to it before it has arrived. Thread-safe.
 */
public final class Feed {

    /** The codec for the replica: it has {@link Post} registered. */
    public static final Codec CODEC =
            Codec.builder().register(Post.class, Codec.Builder.FIRST_ID).build();

    private final ReplicatedOperations<OpCausalLog<Post>, OpCausalLog.Operation<Post>, LogChange<Post>> posts;

    /**
     * Creates the feed of a server.
     *
     * @param replica holds the feed; opened with {@link #CODEC}
     */
    public Feed(Replica replica) {
        posts = replica.operations("posts", OpCausalLog.<Post>type());
    }

    /**
     * Accepts a post, or a copy of one. A post that arrives before an event it depends on is kept until that event arrives.
     *
     * @param place where it was first recorded; the same for all copies
     * @param time when it was written; unique for each post
     * @param answers the places of the posts that it replies to
     * @return whether it was new here
     */
    public boolean take(SourceId place, Instant time, Post post, Collection<SourceId> answers) {
        return posts.accept(
                place, time, log -> log.appendRecorded(post, HybridTimestamp.of(time.toEpochMilli(), 0), answers));
    }

    /**
     * Returns the feed in causal order: always the earliest post whose parents have been listed.
     *
     * @return all posts that do not wait for others
     */
    public List<Post> inOrder() {
        return posts.read(log -> log.entries().stream().map(LogEntry::item).toList());
    }

    /**
     * Returns the same posts by the time at which they were written. A reply can come before its parent if its author's clock was slow.
     *
     * @return all posts that do not wait for others
     */
    public List<Post> byTime() {
        return posts.read(log -> log.entries().stream()
                .sorted(Comparator.comparing(LogEntry::time))
                .map(LogEntry::item)
                .toList());
    }

    /**
     * Returns the size of the feed.
     *
     * @return the number of posts that do not wait for others
     */
    public int size() {
        return posts.read(OpCausalLog::size);
    }

    /**
     * Returns how many posts have arrived but wait for an earlier event of their log.
     *
     * @return their number
     */
    public int waiting() {
        return posts.pending();
    }
}
