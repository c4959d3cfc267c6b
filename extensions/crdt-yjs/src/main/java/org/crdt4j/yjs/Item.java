// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A run of consecutive elements of one client. The constants of the kinds are those of the format. */
final class Item {

    static final int GONE = 0;
    static final int DELETED = 1;
    static final int JSON = 2;
    static final int BINARY = 3;
    static final int TEXT = 4;
    static final int EMBED = 5;
    static final int FORMAT = 6;
    static final int TYPE = 7;
    static final int VALUES = 8;
    static final int DOCUMENT = 9;
    static final int SKIP = 10;

    final ClientItems client;
    int clock;
    int length;
    byte kind;
    boolean deleted;

    /** Set until the item is placed: {@link #origin} is the item of the parent, not the left neighbour. */
    boolean isParentById;

    /* the neighbours when it was written */
    @Nullable
    ClientItems origin;

    int originClock;

    @Nullable
    ClientItems rightOrigin;

    int rightClock;

    /* the current neighbours, deleted or not */
    @Nullable
    Item left;

    @Nullable
    Item right;

    @Nullable
    Branch parent;

    /** The key in a map or of an attribute, otherwise null. */
    @Nullable
    String key;

    /** By kind: String, StringBuilder or {@link Slice}; a list; byte[]; {@link Branch}; {@link Mark}; {@link Guest}; a value. */
    @Nullable
    Object content;

    @Nullable
    Block block;

    /** The step at which the last search for a place passed it, see {@link Placing}. */
    long passed;

    /** Starts an attribute of the text that follows, or ends it if the value is null. */
    record Mark(String name, @Nullable Object value) {}

    /** A document within a document, by its name; its content is synchronised separately. */
    record Guest(String guid, @Nullable Object options) {}

    Item(ClientItems client, int clock, int kind, int length, @Nullable Object content) {
        this.client = client;
        this.clock = clock;
        this.kind = (byte) kind;
        this.length = length;
        this.content = content;
    }

    int end() {
        return clock + length;
    }

    /** Returns whether its elements count for indexes unless they are deleted. */
    boolean isCountable() {
        return kind != FORMAT && kind > DELETED;
    }

    int visible() {
        return deleted || !isCountable() ? 0 : length;
    }

    /** Returns whether only texts have such items. */
    boolean isOfText() {
        return kind == TEXT || kind == FORMAT || kind == EMBED;
    }

    boolean isActiveMark() {
        return kind == FORMAT && !deleted;
    }

    CharSequence text() {
        return (CharSequence) Objects.requireNonNull(content);
    }

    Mark mark() {
        return (Mark) Objects.requireNonNull(content);
    }

    Branch branch() {
        return (Branch) Objects.requireNonNull(content);
    }

    Branch parent() {
        return Objects.requireNonNull(parent);
    }

    @SuppressWarnings("unchecked")
    List<@Nullable Object> values() {
        return (List<@Nullable Object>) Objects.requireNonNull(content);
    }

    /** Returns the last value, which is the value of a key in a map. */
    @Nullable
    Object lastValue() {
        return kind == VALUES || kind == JSON ? values().get(length - 1) : content;
    }

    /** Returns the content of some elements, for a new item. A shared type is not copied. */
    @Nullable
    Object part(int from, int to) {
        return switch (kind) {
            case TEXT -> text().subSequence(from, to).toString();
            case VALUES, JSON -> new ArrayList<>(values().subList(from, to));
            default -> content;
        };
    }

    void setOrigin(ClientItems leftClient, int leftClock) {
        origin = leftClient;
        originClock = leftClock;
    }

    boolean hasSameOrigin(Item other) {
        return origin == other.origin && originClock == other.originClock;
    }

    boolean hasSameRightOrigin(Item other) {
        return rightOrigin == other.rightOrigin && rightClock == other.rightClock;
    }

    /** Truncates the content, and returns the part from {@code at}; does not change the length. */
    @Nullable
    Object cutAfter(int at) {
        if (kind == TEXT) {
            CharSequence head = Slice.of(text(), 0, at);
            CharSequence tail = Slice.of(text(), at, text().length());
            if (Character.isHighSurrogate(head.charAt(at - 1))) { // both halves of the pair are lost, at every peer
                head = head.toString().substring(0, at - 1) + '\ufffd';
                tail = '\ufffd' + tail.toString().substring(1);
            }
            content = head;
            return tail;
        }
        if (kind == JSON || kind == VALUES) {
            List<@Nullable Object> all = values();
            if (at < all.size() / 2) {
                content = new ArrayList<>(all.subList(0, at));
                return Rest.of(all, at);
            }
            List<@Nullable Object> tail = new ArrayList<>(all.subList(at, all.size()));
            if (Integer.highestOneBit(at) < Integer.highestOneBit(all.size())) { // a list never gives its capacity back
                content = new ArrayList<>(all.subList(0, at));
            } else {
                all.subList(at, all.size()).clear();
            }
            return tail;
        }
        return null;
    }

    /** Merges the next item into this one if both could have been written as one. */
    boolean merge(Item next) {
        if (kind == GONE || next.kind == GONE) {
            if (kind != next.kind) {
                return false;
            }
            length += next.length;
            return true;
        }
        if (!isContinuedBy(next)) {
            return false;
        }
        switch (kind) {
            case DELETED -> {}
            case TEXT -> append(next.text());
            case JSON, VALUES -> values().addAll(next.values());
            default -> {
                return false;
            }
        }
        if (next.block != null) {
            next.block.blocks.merged(this, next);
        }
        right = next.right;
        if (right != null) {
            right.left = this;
        }
        length += next.length;
        return true;
    }

    private boolean isContinuedBy(Item next) {
        return deleted == next.deleted
                && kind == next.kind
                && right == next
                && next.clock == end()
                && next.origin == client
                && next.originClock == end() - 1
                && hasSameRightOrigin(next);
    }

    void append(CharSequence more) {
        if (content instanceof StringBuilder builder) {
            builder.append(more);
        } else {
            StringBuilder longer = new StringBuilder(length + more.length() + 16);
            content = longer.append(text().toString()).append(more.toString());
        }
    }

    /** Removes the fields that a garbage-collected item does not have. */
    void collect() {
        kind = GONE;
        deleted = true;
        content = null;
        left = null;
        right = null;
        parent = null;
        key = null;
        origin = null;
        rightOrigin = null;
        originClock = 0;
        rightClock = 0;
        block = null;
    }
}
