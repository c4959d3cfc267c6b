// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.List;
import org.crdt4j.causality.DotFun;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one post.
 *
 * @param time the time of the post; until that has come, the time of its latest edit or deletion
 * @param parent empty if the post is no reply; null until the post has come
 * @param content the latest edit, or else the original; null if the post is deleted
 * @param isReleased whether the post has stopped waiting for its parent
 */
record PostSummary(
        Instant time, @Nullable String parent, @Nullable Payload content, boolean isEdited, boolean isReleased)
        implements Summary<PostSummary> {

    static final Layout<PostSummary> LAYOUT = new Layout<>(
            3,
            stored -> new PostSummary(
                    (Instant) stored.get(1),
                    (String) stored.get(2),
                    Payload.read(stored.get(3)),
                    (Boolean) stored.get(4),
                    (Boolean) stored.get(5)));

    /** Returns the post that has to be there before this one is shown, or null if there is none. */
    @Nullable
    String awaited() {
        return isReleased ? null : repliesTo();
    }

    /** Returns the parent of a reply that is not deleted, and otherwise null. */
    @Nullable
    String repliesTo() {
        return parent == null || parent.isEmpty() || content == null ? null : parent;
    }

    /** Returns whether one of the concurrent values of a post is a deletion, and another has content. */
    static boolean isUnerased(DotFun<List<?>> values) {
        int withContent = 0;
        for (int index = 0; index < values.size(); index++) {
            withContent +=
                    LAYOUT.matches(values.value(index)) && values.value(index).get(3) != null ? 1 : 0;
        }
        return withContent > 0 && withContent < values.size();
    }

    PostSummary released() {
        return new PostSummary(time, parent, content, isEdited, true);
    }

    @Override
    public PostSummary join(PostSummary other) {
        PostSummary placed = givesPlace(other) ? this : other;
        Payload joined = joinContent(other);
        return new PostSummary(
                placed.time,
                placed.parent,
                joined,
                joined != null && (isEdited || other.isEdited),
                isReleased || other.isReleased);
    }

    private boolean givesPlace(PostSummary other) {
        if (parent == null || other.parent == null) {
            return parent != null || (other.parent == null && time.isAfter(other.time));
        }
        return time.equals(other.time) ? parent.compareTo(other.parent) <= 0 : time.isBefore(other.time);
    }

    private @Nullable Payload joinContent(PostSummary other) {
        if (content == null || other.content == null) {
            return null;
        }
        if (isEdited != other.isEdited) {
            return isEdited ? content : other.content;
        }
        return Summary.first(content, other.content, isEdited ? Payload.LATEST : Payload.EARLIEST);
    }

    @Override
    public List<?> stored() {
        return LAYOUT.of(time, parent, Payload.stored(content), isEdited, isReleased);
    }
}
