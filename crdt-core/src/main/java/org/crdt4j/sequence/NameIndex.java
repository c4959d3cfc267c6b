// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import org.crdt4j.causality.DotStore.Owner;

/** Maps the name of each element of an {@link Order} to the id of its leaf. Copies of an order share it. */
final class NameIndex {

    /* If an element exists, it is in the leaf of the greatest entry up to its name, so any number of consecutive names in one leaf take
     * one entry. */

    private final Owner key;
    private LongTree entries;

    /* for each author: the greatest name, above which there is no entry, and its leaf */
    private long[] greatest;
    private int[] latest;

    private NameIndex(Owner key, LongTree entries, long[] greatest, int[] latest) {
        this.key = key;
        this.entries = entries;
        this.greatest = greatest;
        this.latest = latest;
    }

    /** Returns the index of all runs in some leaves. */
    static NameIndex of(Leaves leaves) {
        NameIndex index = new NameIndex(new Owner(), LongTree.EMPTY, new long[1], new int[1]);
        int runs = 0;
        for (int at = 0; at < leaves.size(); at++) {
            runs += leaves.get(at).size();
        }
        long[] names = new long[runs];
        int[] ids = new int[runs];
        int count = 0;
        for (int at = 0; at < leaves.size(); at++) {
            Leaf leaf = leaves.get(at);
            for (int run = 0; run < leaf.size(); run++) {
                names[count] = leaf.name(run);
                ids[count++] = leaf.id;
                index.raise(leaf.name(run) + leaf.length(run) - 1, leaf.id);
            }
        }
        /* the tree takes ascending keys several times as fast as scattered ones */
        for (int run : NameSort.indexesOf(names)) {
            index.entries = index.entries.with(names[run], ids[run], index.key);
        }
        return index;
    }

    /** Returns this index, or a copy that an editor may change. */
    NameIndex editable(Owner editor) {
        return key == editor ? this : new NameIndex(editor, entries, greatest.clone(), latest.clone());
    }

    /** Returns the id of the only leaf that may contain an element, or {@link LongTree#NONE}. */
    int find(long name) {
        return entries.floor(name);
    }

    /** Returns the last name from a given one on for which {@link #find} is sure to give the same answer. */
    long alikeUntil(long name) {
        return entries.keyAbove(name) - 1;
    }

    /** Records the leaf of elements with consecutive names. */
    void put(long first, int length, int leaf) {
        int author = Authors.authorOf(first);
        long last = first + length - 1;
        long highest = author < greatest.length ? greatest[author] : 0;
        if (highest != 0 && first > highest && latest[author] == leaf) {
            greatest[author] = last;
        } else {
            enter(first, last, leaf, highest);
        }
    }

    private void enter(long first, long last, int leaf, long highest) {
        int following = last < highest ? find(last + 1) : leaf;
        if (following != leaf) {
            entries = entries.with(last + 1, following, key);
        }
        long end = Math.min(last, highest);
        long name = first;
        do {
            entries = entries.with(name, leaf, key);
            name = name < end ? entries.keyAbove(name) : Long.MAX_VALUE;
        } while (name <= end);
        raise(last, leaf);
    }

    private void raise(long name, int leaf) {
        int author = Authors.authorOf(name);
        if (author >= greatest.length) {
            greatest = Arrays.copyOf(greatest, Math.max(author + 1, 2 * greatest.length));
            latest = Arrays.copyOf(latest, greatest.length);
        }
        if (name >= greatest[author]) {
            greatest[author] = name;
            latest[author] = leaf;
        }
    }
}
