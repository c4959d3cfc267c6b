// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * The nodes as a value: each before its children, those in the trash at the end. This form cannot express a node below itself.
 *
 * @param entries the nodes
 * @param tops the number of nodes that have no parent and are not in the trash
 */
record BaseTree<N, V>(List<Entry<N, V>> entries, int tops) {

    BaseTree {
        entries = List.copyOf(entries);
    }

    /** A node and the number of its children, which follow it. */
    record Entry<N, V>(
            N id, @Nullable V name, int children, @Nullable StoredOrder<N> order) {}

    static <N, V> BaseTree<N, V> empty() {
        return new BaseTree<>(List.of(), 0);
    }

    /** Checks that received nodes form a tree. */
    static <N, V> BaseTree<N, V> checked(List<Entry<N, V>> entries, int tops) {
        checkShape(entries, tops);
        checkIds(entries);
        BaseTree<N, V> tree = new BaseTree<>(entries, tops);
        if (entries.stream().anyMatch(entry -> entry.order != null)) {
            BaseTrees.checkOrder(tree);
        }
        return tree;
    }

    void write(WireOutput out) {
        out.writeSize(entries.size());
        out.writeCount(tops);
        write(entries, out);
    }

    static <N, V> void write(List<Entry<N, V>> entries, WireOutput out) {
        for (Entry<N, V> entry : entries) {
            StoredOrder<N> order = entry.order;
            if (order != null) {
                out.writeMark();
                order.write(out);
            }
            out.writeKey(entry.id);
            V name = entry.name;
            out.writeCount(name == null ? 0 : 1);
            if (name != null) {
                out.writeValue(name);
            }
            out.writeCount(entry.children);
        }
    }

    /** Reads a number of nodes, after which a given number of others may follow. */
    static <N, V> List<Entry<N, V>> read(int size, int following, WireInput in) {
        List<Entry<N, V>> entries = new ArrayList<>(size);
        for (int left = size; left > 0; left--) {
            entries.add(entry(in, following + left - 1));
        }
        return entries;
    }

    @SuppressWarnings("unchecked")
    private static <N, V> Entry<N, V> entry(WireInput in, int following) {
        N first = (N) in.readKeyOrMark();
        StoredOrder<N> order = first == null ? StoredOrder.read(in) : null;
        N id = first == null ? Ids.read(in) : first;
        V name = in.readFlag() ? (V) in.readValue() : null;
        return new Entry<>(id, name, count(in.readCount(), following), order);
    }

    static int count(long count, int most) {
        if (count > most) {
            throw WireInput.corrupt(count + " nodes, where " + most + " follow at most");
        }
        return (int) count;
    }

    /* From the end: each node removes its children from a stack of complete trees, and pushes itself. */
    private static void checkShape(List<? extends Entry<?, ?>> entries, int tops) {
        int trees = 0;
        for (int index = entries.size() - 1; index >= 0; index--) {
            int children = entries.get(index).children();
            if (children > trees) {
                throw WireInput.corrupt("a node with children that do not follow");
            }
            trees += 1 - children;
        }
        if (tops > trees) {
            throw WireInput.corrupt(tops + " nodes at the top, where there are " + trees);
        }
    }

    private static <N> void checkIds(List<? extends Entry<N, ?>> entries) {
        List<N> ids = new ArrayList<>(entries.size());
        entries.forEach(entry -> ids.add(entry.id()));
        Ids.checkDistinct(ids);
    }
}
