// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.StaleReplicaException;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a {@link MovableTree}: its operations in order and, if the log was truncated, the tree that results from the first ones
 * instead of these. Immutable.
 *
 * @param <N> the ids of the nodes
 * @param <V> the names of the nodes
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class TreeState<N, V> implements Delta<TreeState<N, V>>, Serializable {

    /* The join is the union of the operations. Operations that one side has truncated are represented by its tree. So the join takes the
     * side that was truncated later, and leaves out the other side's operations up to that point. This is correct if the tree contains
     * them. Only operations that no future operation can precede are truncated (MovableTree explains why), so all operations up to that
     * point, at any replica, had taken effect by then.
     *
     * The dots of the truncated operations are known, so it can be checked that they include the other side's operations. An operation
     * before that point that is not among them shows that operations were truncated too early, and is refused.
     *
     * A part of a large tree has an empty base, and its available nodes are in part. */

    private static final TreeState<?, ?> BOTTOM = new TreeState<>(TruncationPoint.NONE, BaseTree.empty(), List.of());

    private final TruncationPoint truncation;
    private final BaseTree<N, V> base;
    private final @Nullable PartialTree<N, V> part;
    private final List<LoggedOperation<N, V>> log;

    TreeState(TruncationPoint truncation, BaseTree<N, V> base, List<LoggedOperation<N, V>> log) {
        this(truncation, base, null, log);
    }

    private TreeState(
            TruncationPoint truncation,
            BaseTree<N, V> base,
            @Nullable PartialTree<N, V> part,
            List<LoggedOperation<N, V>> log) {
        this.truncation = truncation;
        this.base = base;
        this.part = part;
        this.log = List.copyOf(log);
    }

    private static <N, V> TreeState<N, V> of(
            TruncationPoint truncation, PartialTree<N, V> part, List<LoggedOperation<N, V>> log) {
        return part.isWhole()
                ? new TreeState<>(truncation, part.whole(), null, log)
                : new TreeState<>(truncation, BaseTree.empty(), part, log);
    }

    @SuppressWarnings("unchecked")
    static <N, V> TreeState<N, V> bottom() {
        return (TreeState<N, V>) BOTTOM;
    }

    static <N, V> WireFormat<TreeState<N, V>> format() {
        return new Format<>();
    }

    /**
     * Returns the state on which some operations show their effect without the earlier ones. It has each node that they need at the top, with
     * no name. It is only for reading these operations alone.
     *
     * @param author a replica ID that has no operations
     */
    @InternalApi
    public static <N, V> TreeState<N, V> outlineFor(List<TreeOperation<N, V>> operations, ReplicaId author) {
        Set<N> placed = new HashSet<>();
        List<LoggedOperation<N, V>> outline = new ArrayList<>();
        for (TreeOperation<N, V> operation : operations) {
            TreeOperation.Move<N, V> move = OrderedMove.moveOf(operation);
            Optional<N> needed = move == null ? Optional.of(operation.node()) : move.parent();
            if (needed.isPresent() && placed.add(needed.get())) {
                Stamp stamp = new Stamp(HybridTimestamp.ZERO, new Dot(author, outline.size() + 1L));
                outline.add(new LoggedOperation<>(
                        stamp, new TreeOperation.Move<>(needed.get(), Optional.empty(), Optional.empty())));
            }
            placed.add(operation.node());
        }
        return new TreeState<>(TruncationPoint.NONE, BaseTree.empty(), outline);
    }

    TruncationPoint truncation() {
        return truncation;
    }

    BaseTree<N, V> base() {
        return base;
    }

    /** Returns whether some nodes of the truncated tree are missing. */
    boolean isPart() {
        return part != null;
    }

    List<LoggedOperation<N, V>> log() {
        return log;
    }

    /**
     * Returns the operations of both. Takes O(both).
     *
     * @throws StaleReplicaException if one side was truncated at a point before which the other had further operations
     * @throws DuplicateReplicaException if the two states have different operations with the same dot
     */
    @Override
    public TreeState<N, V> join(TreeState<N, V> other) {
        if (other == this) {
            return this;
        }
        boolean isLater = !other.truncation.isAfter(truncation);
        TreeState<N, V> later = isLater ? this : other;
        TreeState<N, V> earlier = isLater ? other : this;
        later.truncation.checkAfter(earlier.truncation);
        if (!later.truncation.isAfter(earlier.truncation)) {
            if (part != null && other.part != null) {
                return of(truncation, part.join(other.part), merge(log, uncovered(other.log)));
            }
            later = part == null ? this : other;
            earlier = part == null ? other : this;
        }
        if (!later.truncation.isAfter(earlier.truncation) && earlier.part == null && !base.equals(other.base)) {
            throw new StaleReplicaException("two trees were truncated at " + truncation.last()
                    + " and differ: operations were declared stable that some replicas had not received");
        }
        List<LoggedOperation<N, V>> merged = merge(later.log, later.uncovered(earlier.log));
        return merged.size() == later.log.size()
                ? later
                : new TreeState<>(later.truncation, later.base, later.part, merged);
    }

    private List<LoggedOperation<N, V>> uncovered(List<LoggedOperation<N, V>> operations) {
        List<LoggedOperation<N, V>> rest = new ArrayList<>();
        for (LoggedOperation<N, V> each : operations) {
            if (!truncation.covers(each.stamp())) {
                rest.add(each);
            }
        }
        return rest;
    }

    private static <N, V> List<LoggedOperation<N, V>> merge(
            List<LoggedOperation<N, V>> one, List<LoggedOperation<N, V>> other) {
        List<LoggedOperation<N, V>> merged = new ArrayList<>(one.size() + other.size());
        DistinctDots dots = new DistinctDots();
        int next = 0;
        for (LoggedOperation<N, V> each : one) {
            while (next < other.size() && other.get(next).compareTo(each) < 0) {
                merged.add(checked(other.get(next++), dots));
            }
            if (next < other.size() && other.get(next).compareTo(each) == 0) {
                checkSame(each, other.get(next++));
            }
            merged.add(checked(each, dots));
        }
        while (next < other.size()) {
            merged.add(checked(other.get(next++), dots));
        }
        return merged;
    }

    private static <N, V> LoggedOperation<N, V> checked(LoggedOperation<N, V> each, DistinctDots dots) {
        if (!dots.add(each.stamp().dot())) {
            throw twice(each.stamp().dot());
        }
        return each;
    }

    static <N, V> void checkSame(LoggedOperation<N, V> one, LoggedOperation<N, V> other) {
        if (!one.operation().equals(other.operation())) {
            throw twice(one.stamp().dot());
        }
    }

    static DuplicateReplicaException twice(Dot dot) {
        return new DuplicateReplicaException("two operations are named " + dot
                + ": two replicas use one replica ID, or one was restored from an old backup; it needs its next"
                + " incarnation");
    }

    @Override
    public boolean isBottom() {
        return truncation.last() == null && log.isEmpty();
    }

    /** Separates the tree from the operations after it, and then halves each of these. */
    @Override
    public List<TreeState<N, V>> halves() {
        int middle = truncation.last() == null ? log.size() / 2 : 0;
        if (middle > 0 || (truncation.last() != null && !log.isEmpty())) {
            return List.of(
                    new TreeState<>(truncation, base, part, log.subList(0, middle)),
                    new TreeState<>(TruncationPoint.NONE, BaseTree.empty(), null, log.subList(middle, log.size())));
        }
        PartialTree<N, V> nodes = part == null ? PartialTree.of(base) : part;
        return nodes.halves().stream().map(half -> of(truncation, half, log)).toList();
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof TreeState<?, ?> other
                && truncation.equals(other.truncation)
                && log.equals(other.log)
                && base.equals(other.base)
                && Objects.equals(part, other.part);
    }

    @Override
    public int hashCode() {
        return Objects.hash(truncation, log);
    }

    @Override
    public String toString() {
        return "TreeState[" + base.entries().size() + " nodes up to " + truncation.last() + ", " + log.size()
                + " operations after]";
    }

    private static final class Format<N, V> implements WireFormat<TreeState<N, V>> {

        private final WireFormat<VersionVector> vector = WireFormat.versionVector();
        /* a combination that a tree cannot begin with: no nodes, but one node at the top */
        private static final int PART = 1;

        private final WireFormat<TreeOperation<N, V>> operation = TreeOperation.format();

        @Override
        public void write(TreeState<N, V> state, WireOutput out) {
            vector.write(state.truncation.dots(), out);
            Stamp last = state.truncation.last();
            if (last != null) {
                write(last, out);
                writeTree(state, out);
            }
            out.writeSize(state.log.size());
            for (LoggedOperation<N, V> each : state.log) {
                write(each.stamp(), out);
                operation.write(each.operation(), out);
            }
        }

        private static <N, V> void writeTree(TreeState<N, V> state, WireOutput out) {
            if (state.part == null) {
                state.base.write(out);
            } else {
                out.writeSize(0);
                out.writeCount(PART);
                state.part.write(out);
            }
        }

        private static void write(Stamp stamp, WireOutput out) {
            out.writeDot(stamp.dot().replica(), stamp.dot().counter());
            out.writeTimestamp(stamp.time());
        }

        private static Stamp stamp(WireInput in) {
            Dot dot = in.readDot(Dot::new);
            HybridTimestamp time = in.readTimestamp();
            return new Stamp(time, dot);
        }

        @Override
        public TreeState<N, V> read(WireInput in) {
            VersionVector dots = vector.read(in);
            if (dots.isEmpty()) {
                return new TreeState<>(TruncationPoint.NONE, BaseTree.empty(), log(TruncationPoint.NONE, in));
            }
            Stamp last = stamp(in);
            if (dots.get(last.dot().replica()) != last.dot().counter()) {
                throw WireInput.corrupt(
                        "a tree truncated at " + last + ", which is not the last of its author in " + dots);
            }
            TruncationPoint truncation = new TruncationPoint(last, dots);
            int size = in.readSize();
            long tops = in.readCount();
            if (size == 0 && tops == PART) {
                PartialTree<N, V> part = PartialTree.read(in);
                return of(truncation, part, log(truncation, in));
            }
            BaseTree<N, V> base = BaseTree.checked(BaseTree.read(size, 0, in), BaseTree.count(tops, size));
            return new TreeState<>(truncation, base, log(truncation, in));
        }

        private List<LoggedOperation<N, V>> log(TruncationPoint truncation, WireInput in) {
            int size = in.readSize();
            List<LoggedOperation<N, V>> log = new ArrayList<>(size);
            DistinctDots names = new DistinctDots();
            Stamp before = truncation.last();
            for (int left = size; left > 0; left--) {
                Stamp stamp = stamp(in);
                if (before != null && before.compareTo(stamp) >= 0) {
                    throw WireInput.corrupt("operations that are not ascending");
                }
                if (truncation.dots().covers(stamp.dot()) || !names.add(stamp.dot())) {
                    throw WireInput.corrupt("operation " + stamp.dot() + " twice");
                }
                log.add(new LoggedOperation<>(stamp, operation.read(in)));
                before = stamp;
            }
            return log;
        }
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }

    /** Finds a dot that occurs twice in a log. The dots of each replica usually follow each other without gaps, and then take no memory. */
    private static final class DistinctDots {

        private final Map<ReplicaId, Run> runs = new HashMap<>();
        private final Set<Dot> others = new HashSet<>();

        /** The first consecutive numbers of a replica. */
        private static final class Run {

            final long first;
            long last;

            Run(long first) {
                this.first = first;
                this.last = first;
            }
        }

        /** Adds a dot, and returns whether it is new. */
        boolean add(Dot dot) {
            Run run = runs.get(dot.replica());
            if (run == null) {
                runs.put(dot.replica(), new Run(dot.counter()));
                return true;
            }
            if (dot.counter() - 1 == run.last && (others.isEmpty() || !others.contains(dot))) {
                run.last++;
                return true;
            }
            return (dot.counter() < run.first || dot.counter() > run.last) && others.add(dot);
        }
    }
}
