// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.Restorable;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.Sums;
import org.crdt4j.replica.Invariants;
import org.crdt4j.replica.RandomEdits;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Going back to an earlier value by a new change, and removing the traces of what is gone. */
class EarlierValuesTest {

    private final Replica replica = open(1);

    private static Replica open(int id) {
        return Replica.builder("r" + id)
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.EPOCH)
                .open();
    }

    private static void send(Replica from, Replica to) {
        ReplicaHost.of(to).log().replay(from.deltasSince(to.version()));
    }

    private static Replica copyOf(Replica original, int id) {
        Replica copy = open(id);
        send(original, copy);
        return copy;
    }

    private void restore(Replica earlier) {
        ReplicaHost.of(replica).past().restore(earlier, any -> true);
    }

    /* an object at its default may be listed or not */
    private static Map<String, Object> values(Replica replica) {
        Map<String, Object> values = RandomEdits.values(replica);
        values.values().removeIf(Set.of(0L, "", List.of(), Set.of(), Map.of(), false, Optional.empty())::contains);
        return values;
    }

    @Test
    void everyType_goesBackAndForth_asOneEventThatPeersFollow() {
        for (int seed = 0; seed < Scale.of(1, 12); seed++) {
            Random random = new Random(seed);
            Replica one = open(1);
            Replica peer = open(2);
            List<Replica> versions = new ArrayList<>(List.of(open(9)));
            List<byte[]> pushes = new ArrayList<>();
            one.onPush(pushes::add);
            for (int round = 0; round < 6; round++) {
                RandomEdits.make(one, random, 50);
                RandomEdits.make(peer, random, 50);
                send(peer, one);
                versions.add(copyOf(one, 9));
                Replica earlier = versions.get(random.nextInt(versions.size()));
                pushes.clear();
                ReplicaHost.of(one).past().restore(earlier, any -> true);
                assertEquals(values(earlier), values(one), "seed " + seed);
                ReplicaHost.of(one).past().restore(earlier, any -> true);
                assertTrue(pushes.size() <= 1, "seed " + seed);
                send(one, peer);
                assertEquals(values(earlier), values(peer), "seed " + seed);
                RandomEdits.make(peer, random, 20);
                ReplicaHost.of(one).past().removeTraces();
                assertEquals(values(earlier), values(one), "seed " + seed);
            }
            send(one, peer);
            send(peer, one);
            assertEquals(values(one), values(peer), "seed " + seed);
            Invariants.check(one);
        }
    }

    @Test
    void concurrentEdits_survive() {
        replica.text("text").append("one two three");
        replica.<String>movableList("items").addAll(List.of("milk", "tea", "jam"));
        replica.counter("count").increment(5);
        Replica earlier = copyOf(replica, 9);
        replica.text("text").delete(3, 7);
        replica.<String>movableList("items").move(0, 2);
        replica.<String>set("set").add("late");
        replica.counter("count").increment(100);
        Replica peer = copyOf(replica, 2);

        restore(earlier);
        peer.text("text").insert(7, "-");
        peer.<String>movableList("items").set(2, "oat milk");
        peer.<String>set("set").add("concurrent");
        peer.counter("count").increment();
        send(peer, replica);

        assertEquals(
                Map.of(
                        "text",
                        "one two thr-ee",
                        "items",
                        List.of("oat milk", "tea", "jam"),
                        "set",
                        Set.of("concurrent"),
                        "count",
                        6L),
                values(replica));
    }

    @Test
    void textThatWasRestoredBefore_isNotReplacedAgain() {
        replica.text("text").append("one two three");
        Replica earlier = copyOf(replica, 9);
        replica.text("text").delete(0, 8);
        restore(earlier);
        replica.text("text").append("!");
        List<Object> changes = new ArrayList<>();
        replica.onChange("", change -> changes.add(change.change()));

        restore(earlier);

        assertEquals(List.of(new TextChange(List.of(new TextChange.Splice(13, 1, "")))), changes);
    }

    @Test
    void restoredMarks_growAsTheirOriginalsDid() {
        ReplicatedRichText text = replica.richText("rich");
        text.append("bold link");
        text.mark(0, 4, "bold", true);
        text.markExactly(5, 9, "link", "there");
        Replica earlier = copyOf(replica, 9);
        text.delete(0, 9);

        restore(earlier);
        text.append("!");
        text.insert(4, "er");

        assertEquals(
                "[bolder{bold=true},  , link{link=there}, !]",
                values(replica).get("rich").toString());
    }

    @Test
    void typesWithoutAWayBack_areNamed_andNothingChanges() {
        replica.growOnlySet("unchanged").add(1);
        Replica earlier = copyOf(replica, 9);
        replica.growOnlySet("unchanged").add(1);
        replica.text("a").append("text");
        replica.growOnlySet("seen").add(1);
        replica.boundedCounter("stock").increment(1);
        VersionVector version = replica.version();

        String message = assertThrows(UnsupportedOperationException.class, () -> restore(earlier))
                .getMessage();

        assertTrue(message.contains("back: 'seen' (grow-only-set), 'stock' (bounded-counter)."), message);
        assertEquals(version, replica.version());
        assertEquals("text", values(replica).get("a"));
        ReplicaHost.of(replica).past().restore(earlier, "a"::equals);
        assertNull(values(replica).get("a"));
    }

    @Test
    void nameThatHasAnotherTypeNow_getsItsOldObjectBack_onceTheOtherIsDeleted() {
        replica.text("x").append("text");
        Replica earlier = copyOf(replica, 9);
        Replica rival = open(2);
        rival.<String>set("x").add("element");
        send(rival, replica);
        replica.object("x", Text.type()).delete();
        assertThrows(IllegalArgumentException.class, () -> restore(earlier));

        replica.object("x", AddWinsSet.type()).delete();
        restore(earlier);

        assertEquals(values(earlier), values(replica));
    }

    @Test
    void operationBasedType_goesBackIfItSaysHow() {
        var type = OperationObject.of(Level.TYPE);
        replica.object("level", type).update(object -> object.update(level -> level.raise(3)));
        Replica earlier = Replica.builder("earlier").type(type).open();
        send(replica, earlier);
        replica.object("level", type).update(object -> object.update(level -> level.raise(4)));

        restore(earlier);

        assertEquals(3L, values(replica).get("level"));
    }

    /** A counter of operations that can go back. */
    private static final class Level
            implements OpCrdt<OpPnCounter.Add, Sums, Object>, Restorable.ByOperations<Level, OpPnCounter.Add> {

        static final OpType<Level, OpPnCounter.Add, Sums> TYPE = new OpType<>(
                "level",
                OpPnCounter.type().bottom(),
                Level::new,
                OpPnCounter.type().format(),
                OpPnCounter.type().stateFormat());

        private final OpPnCounter counter = OpPnCounter.type().create();

        OpPnCounter.Add raise(long amount) {
            return counter.increment(amount);
        }

        @Override
        public void restore(Level earlier, Consumer<? super OpPnCounter.Add> apply) {
            apply.accept(raise(earlier.value() - value()));
        }

        @Override
        public Long value() {
            return counter.value();
        }

        @Override
        public void validate(OpPnCounter.Add operation) {}

        @Override
        public void effect(Tagged<OpPnCounter.Add> operation) {
            counter.effect(operation);
        }

        @Override
        public Sums state() {
            return counter.state();
        }

        @Override
        public boolean join(Sums state) {
            return counter.join(state);
        }

        @Override
        public void compact(VersionVector stable) {}

        @Override
        public void observe(@Nullable Consumer<? super Object> observer) {}

        @Override
        public void checkInvariants() {}
    }
}
