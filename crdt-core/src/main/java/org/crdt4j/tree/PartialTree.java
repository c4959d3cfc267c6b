// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * A {@link BaseTree} of which only some nodes are here: ranges of its list, by their start. It can be converted into the tree when all
 * nodes have arrived.
 *
 * @param size the number of nodes in the tree
 * @param tops the number of nodes at the top
 * @param ranges the available ranges, without overlaps
 */
record PartialTree<N, V>(int size, int tops, TreeMap<Integer, List<BaseTree.Entry<N, V>>> ranges) {

    static <N, V> PartialTree<N, V> of(int size, int tops, int from, List<BaseTree.Entry<N, V>> entries) {
        TreeMap<Integer, List<BaseTree.Entry<N, V>>> ranges = new TreeMap<>();
        ranges.put(from, entries);
        return new PartialTree<>(size, tops, ranges);
    }

    static <N, V> PartialTree<N, V> of(BaseTree<N, V> tree) {
        return of(tree.entries().size(), tree.tops(), 0, tree.entries());
    }

    void write(WireOutput out) {
        out.writeCount(size);
        out.writeCount(tops);
        out.writeSize(ranges.size());
        ranges.forEach((from, entries) -> {
            out.writeCount(from);
            out.writeSize(entries.size());
            BaseTree.write(entries, out);
        });
    }

    static <N, V> PartialTree<N, V> read(WireInput in) {
        int size = BaseTree.count(in.readCount(), Integer.MAX_VALUE);
        int tops = BaseTree.count(in.readCount(), size);
        TreeMap<Integer, List<BaseTree.Entry<N, V>>> ranges = new TreeMap<>();
        int end = 0;
        for (int left = in.readSize(); left > 0; left--) {
            int from = BaseTree.count(in.readCount(), size);
            int length = in.readSize();
            if (from < end || length == 0 || length > size - from) {
                throw WireInput.corrupt("a part of a tree that overlaps another, or is none");
            }
            end = from + length;
            ranges.put(from, BaseTree.read(length, size - end, in));
        }
        return new PartialTree<>(size, tops, ranges);
    }

    /** Returns the nodes of both parts, whose ranges may overlap. */
    PartialTree<N, V> join(PartialTree<N, V> other) {
        if (size != other.size || tops != other.tops) {
            throw WireInput.corrupt("parts of two trees as one");
        }
        TreeMap<Integer, List<BaseTree.Entry<N, V>>> joined = new TreeMap<>();
        TreeMap<Integer, List<BaseTree.Entry<N, V>>> rest = new TreeMap<>(other.ranges);
        ranges.forEach((from, entries) ->
                rest.merge(from, entries, (one, another) -> one.size() >= another.size() ? one : another));
        int end = 0;
        for (Map.Entry<Integer, List<BaseTree.Entry<N, V>>> each : rest.entrySet()) {
            int from = Math.max(end, each.getKey());
            int to = each.getKey() + each.getValue().size();
            if (from < to) {
                joined.put(from, each.getValue().subList(from - each.getKey(), to - each.getKey()));
                end = to;
            }
        }
        return new PartialTree<>(size, tops, joined);
    }

    boolean isWhole() {
        return count() == size;
    }

    private int count() {
        return ranges.values().stream().mapToInt(List::size).sum();
    }

    /** Returns the tree, if all of its nodes are here. */
    BaseTree<N, V> whole() {
        List<BaseTree.Entry<N, V>> entries = new ArrayList<>(size);
        ranges.values().forEach(entries::addAll);
        return BaseTree.checked(entries, tops);
    }

    /** Returns the first and the last half of the available nodes; an empty list if there is a single node. */
    List<PartialTree<N, V>> halves() {
        int middle = count() / 2;
        if (middle == 0) {
            return List.of();
        }
        TreeMap<Integer, List<BaseTree.Entry<N, V>>> first = new TreeMap<>();
        TreeMap<Integer, List<BaseTree.Entry<N, V>>> last = new TreeMap<>();
        int left = middle;
        for (Map.Entry<Integer, List<BaseTree.Entry<N, V>>> each : ranges.entrySet()) {
            List<BaseTree.Entry<N, V>> entries = each.getValue();
            int cut = Math.min(left, entries.size());
            if (cut > 0) {
                first.put(each.getKey(), entries.subList(0, cut));
            }
            if (cut < entries.size()) {
                last.put(each.getKey() + cut, entries.subList(cut, entries.size()));
            }
            left -= cut;
        }
        return List.of(new PartialTree<>(size, tops, first), new PartialTree<>(size, tops, last));
    }
}
