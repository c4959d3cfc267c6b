// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas of an add-wins set agree on the content of an element that {@code equals} ignores. */
final class EqualElementsTest {

    record Tag(int id, String label) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Tag tag && tag.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    record Tagged(Set<Tag> tags) {}

    private static final Tag OLD = new Tag(0, "old");
    private static final Tag NEW = new Tag(0, "new");

    private final AddWinsSet<Tag> ann = at(1);
    private final AddWinsSet<Tag> bob = at(2);

    private static AddWinsSet<Tag> at(int replica) {
        return new AddWinsSet<>(ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH)));
    }

    private static String labelIn(Set<Tag> tags) {
        return tags.stream().filter(OLD::equals).findAny().orElseThrow().label();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "500, false", "500, true"})
    void elementThatIsRemovedAndAddedAgain_hasItsNewContent(int size, boolean asState) {
        bob.join(ann.addAll(
                IntStream.range(0, size).mapToObj(id -> new Tag(id, "old")).toList()));
        Set<Tag> snapshot = bob.value();
        Causal<DotMap<Tag, DotSet>> both = ann.remove(OLD).join(ann.add(NEW));

        bob.join(asState ? ann.state() : both);

        assertEquals("new", labelIn(bob.value()));
        assertEquals("old", labelIn(snapshot));
    }

    private AddWinsSet<Tag> afterARemovedConcurrentAdd(int others) {
        AddWinsSet<Tag> cyd = at(3);
        cyd.join(ann.add(NEW));
        cyd.join(ann.addAll(IntStream.rangeClosed(1, others)
                .mapToObj(id -> new Tag(id, "other"))
                .toList()));
        cyd.join(bob.add(OLD));
        cyd.join(bob.remove(OLD));
        return cyd;
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "20, false", "20, true"})
    void addThatReplacesTheLastOfTwoConcurrentOnes_givesItsContent(int others, boolean asState) {
        AddWinsSet<Tag> cyd = afterARemovedConcurrentAdd(others);

        Causal<DotMap<Tag, DotSet>> again = ann.add(NEW);
        cyd.join(asState ? ann.state() : again);

        assertEquals("new", labelIn(cyd.value()));
    }

    @ParameterizedTest
    @CsvSource({"0", "500"})
    void addThatGivesOtherContent_leavesASnapshotAsItWas(int others) {
        AddWinsSet<Tag> cyd = afterARemovedConcurrentAdd(others);
        Set<Tag> snapshot = cyd.value();

        cyd.join(ann.add(NEW));

        assertEquals("new", labelIn(cyd.value()));
        assertEquals("old", labelIn(snapshot));
    }

    @Test
    void addThatOvertakesTheRemoval_givesItsContent() {
        bob.join(ann.add(OLD));
        Causal<DotMap<Tag, DotSet>> removal = ann.remove(OLD);
        bob.join(ann.add(NEW));
        bob.join(removal);

        assertEquals("new", labelIn(bob.value()));
    }

    @Test
    void addOfAnEqualElement_keepsThePresentOneEverywhere() {
        ann.add(OLD);
        bob.join(ann.add(NEW));
        assertEquals("old", labelIn(bob.value()));

        bob.join(ann.addAll(List.of(NEW)));
        assertEquals("old", labelIn(ann.value()));
        assertEquals("old", labelIn(bob.value()));
    }

    @Test
    void concurrentAdds_giveOneContent() {
        Causal<DotMap<Tag, DotSet>> first = ann.add(OLD);
        ann.join(bob.add(NEW));
        bob.join(first);

        assertEquals(labelIn(ann.value()), labelIn(bob.value()));
    }

    @Test
    void setOfADocument_getsTheNewContent_andItsListenerHearsOfIt() {
        Codec codec = Codec.builder().register(Tag.class, 100).build();
        Replica writer = Replica.builder("writer").codec(codec).open();
        Replica reader = Replica.builder("reader")
                .codec(codec)
                .listenerExecutor(Runnable::run)
                .open();
        writer.document("d").write(new Tagged(Set.of(OLD)));
        writer.deltasSince(reader.version()).forEach(reader::receive);
        assertEquals("old", labelIn(reader.document("d").read(Tagged.class).tags()));
        List<Object> heard = new ArrayList<>();
        reader.document("d")
                .onChange(event -> event.change().updated().values().forEach(it -> heard.add(it.orElseThrow())));

        writer.document("d").write(new Tagged(Set.of()));
        writer.document("d").write(new Tagged(Set.of(NEW)));
        writer.deltasSince(reader.version()).forEach(reader::receive);

        assertEquals("new", labelIn(reader.document("d").read(Tagged.class).tags()));
        assertEquals(List.of(new SetChange<>(Set.of(NEW), Set.of())).toString(), heard.toString());
    }

    @Test
    void stateThatRemovesTheAddWhoseContentWon_bringsBackTheOtherContent() {
        AddWinsSet<Tag> reader = at(3);
        reader.join(ann.add(OLD));
        reader.join(bob.add(NEW));
        assertEquals("new", labelIn(reader.value()));
        bob.remove(NEW);
        ann.join(bob.state());

        reader.join(ann.state());

        assertEquals("old", labelIn(reader.value()));
    }
}
