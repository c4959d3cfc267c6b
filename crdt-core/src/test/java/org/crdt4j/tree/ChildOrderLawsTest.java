// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.OpReplica;

/**
 * What users mean by an order, stated without positions. At one replica, the children behave like a list. After a merge, each user sees the nodes in
 * the order that they gave them, except for the nodes that another user has moved or removed. The children begin without positions.
 *
 * <p>The second law has a limit while there are no positions: if two users each remove one of two neighbours, nothing has the order of these, and a
 * third user may rely on it. So the nodes that the third user has put after these two may be swapped. {@link OutlineTest} has that case.
 */
@Tag("laws")
final class ChildOrderLawsTest {

    private static final class User {

        final OpReplica<MovableTree<String, String>, TreeOperation<String, String>> replica;
        final List<Tagged<TreeOperation<String, String>>> unsent = new ArrayList<>();
        List<String> list = new ArrayList<>();

        /* the nodes that this user has removed since the last merge, while the children had no positions */
        final Set<String> removedUnordered = new HashSet<>();

        /* whether operations are prepared without an identity, so that concurrent insertions at one place have equal paths */
        boolean isAnonymous;

        User(int number, SplittableRandom random) {
            HybridClock clock = new HybridClock(() -> Instant.ofEpochMilli(1_000 + random.nextInt(1_000)));
            replica = new OpReplica<>(new MovableTree<>(), ReplicaId.of(number), clock);
        }

        void append(String id) {
            unsent.add(replica.update(tree -> tree.addTop(id)));
            list.add(id);
        }

        void edit(String newId, SplittableRandom random) {
            int kind = list.isEmpty() ? 0 : random.nextInt(9);
            if (kind == 0) {
                append(newId);
            } else if (kind <= 2) {
                String id = list.remove(random.nextInt(list.size()));
                unsent.add(replica.update(tree -> tree.remove(id)));
                if (replica.object().forest().root().ordered == null) {
                    removedUnordered.add(id);
                }
            } else {
                boolean isNew = kind % 2 == 0;
                String id = isNew ? newId : list.remove(random.nextInt(list.size()));
                int index = random.nextInt(list.size() + 1);
                unsent.add(replica.update(
                        tree -> put(isAnonymous ? copyOf(tree) : tree, id, isNew, index, random.nextInt(3))));
                list.add(index, id);
            }
            assertEquals(list, replica.object().tops());
        }

        private static MovableTree<String, String> copyOf(MovableTree<String, String> tree) {
            MovableTree<String, String> copy = new MovableTree<>();
            copy.join(tree.state());
            return copy;
        }

        private TreeOperation<String, String> put(
                MovableTree<String, String> tree, String id, boolean isNew, int index, int way) {
            if (way == 0 && index > 0) {
                return isNew ? tree.addAfter(id, list.get(index - 1), id) : tree.moveAfter(id, list.get(index - 1));
            } else if (way == 1 && index < list.size()) {
                return isNew ? tree.addBefore(id, list.get(index), id) : tree.moveBefore(id, list.get(index));
            }
            return isNew ? tree.addTop(id, index, id) : tree.moveToTop(id, index);
        }
    }

    @Property
    void eachUser_keepsTheOrderThatTheyMade(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<User> users = List.of(new User(1, random), new User(2, random), new User(3, random));
        boolean isAnonymous = random.nextBoolean();
        users.forEach(user -> user.isAnonymous = isAnonymous);
        int ids = 0;
        for (int left = random.nextInt(8); left > 0; left--) {
            users.get(0).append("n" + ids++);
        }
        merge(users, random);
        for (int round = 0; round < 4; round++) {
            for (int left = random.nextInt(15); left > 0; left--) {
                int user = random.nextInt(users.size());
                users.get(user).edit("n" + ids++, random);
            }
            merge(users, random);
        }
    }

    /** Very few histories reach the limit, and this is one of them. */
    @Example
    void historyWithRemovedNeighbours_keepsTheRestOfTheOrder() {
        eachUser_keepsTheOrderThatTheyMade(23_254);
    }

    private static void merge(List<User> users, SplittableRandom random) {
        users.forEach(from -> users.forEach(to -> from.unsent.forEach(to.replica::receive)));
        List<String> merged = users.get(0).replica.object().tops();
        for (User user : users) {
            MovableTree<String, String> tree = user.replica.object();
            assertEquals(merged, tree.tops());
            Set<String> untouched = new HashSet<>(user.list);
            List<User> others =
                    users.stream().filter(other -> !other.equals(user)).toList();
            others.stream()
                    .flatMap(other -> other.unsent.stream())
                    .forEach(sent -> untouched.remove(sent.operation().node()));
            checkOrder(
                    user, others, user.list.stream().filter(untouched::contains).toList());
            if (random.nextBoolean()) {
                tree.compact(user.replica.delivered());
            }
            checkStored(tree);
        }
        for (User user : users) {
            user.unsent.clear();
            user.removedUnordered.clear();
            user.list = new ArrayList<>(merged);
        }
    }

    private static void checkOrder(User user, List<User> others, List<String> wanted) {
        MovableTree<String, String> tree = user.replica.object();
        List<String> merged = tree.tops();
        assertEquals(
                wanted.stream().sorted().toList(),
                merged.stream().filter(wanted::contains).sorted().toList());
        for (int index = 0; index < wanted.size(); index++) {
            String later = wanted.get(index);
            for (String earlier : wanted.subList(0, index)) {
                assertTrue(
                        merged.indexOf(earlier) < merged.indexOf(later)
                                || haveEachRemovedOne(others, anchorOf(earlier, tree), anchorOf(later, tree)),
                        () -> earlier + " and " + later + " of " + user.list + " are swapped in " + merged);
            }
        }
    }

    private static boolean haveEachRemovedOne(List<User> two, String one, String other) {
        Set<String> first = two.get(0).removedUnordered;
        Set<String> second = two.get(1).removedUnordered;
        return !one.equals(other)
                && ((first.contains(one) && second.contains(other)) || (first.contains(other) && second.contains(one)));
    }

    /** Returns the node without a position that a node follows, or an empty string if there is none. */
    private static String anchorOf(String id, MovableTree<String, String> tree) {
        return Optional.ofNullable(tree.forest().get(id))
                .map(Branch.Node::key)
                .map(key -> key.position().anchor())
                .orElse("");
    }

    private static void checkStored(MovableTree<String, String> tree) {
        var format = MovableTree.<String, String>type().stateFormat();
        MovableTree<String, String> loaded = new MovableTree<>();
        loaded.join(parts(tree.state()).stream()
                .map(part -> Codec.standard().decode(format, Codec.standard().encode(format, part)))
                .reduce(TreeState.bottom(), TreeState::join));
        loaded.checkInvariants();
        assertEquals(tree, loaded);
        assertEquals(tree.value(), loaded.value());
        assertEquals(tree.removed(), loaded.removed());
    }

    private static List<TreeState<String, String>> parts(TreeState<String, String> state) {
        List<TreeState<String, String>> halves = state.halves();
        return halves.isEmpty()
                ? List.of(state)
                : halves.stream().flatMap(half -> parts(half).stream()).toList();
    }
}
