// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.register.MaxRegister;
import org.crdt4j.register.MinRegister;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A type of the application uses a built-in class with a format that converts the elements, so their class is not registered. */
class OwnFormatsTest {

    record Tag(String name) implements Comparable<Tag> {
        @Override
        public int compareTo(Tag other) {
            return name.compareTo(other.name);
        }
    }

    private static final Tag TEA = new Tag("tea");
    private static final Tag MILK = new Tag("milk");
    private static final Tag RUM = new Tag("rum");

    static List<Function<ReplicaContext, GrowOnlySet<Tag>>> factories() {
        return List.of(GrowOnlySet::new, GrowOnlySet.<Tag>type()::create);
    }

    @ParameterizedTest
    @MethodSource("factories")
    void set_replicates_alsoInATransactionAndAfterARestart(Function<ReplicaContext, GrowOnlySet<Tag>> factory) {
        WireFormat<Elements<Tag>> format = WireFormat.of(
                WireFormat.<String>set(),
                tags -> tags.all().stream().map(Tag::name).collect(Collectors.toSet()),
                names -> Elements.copyOf(names.stream().map(Tag::new).toList()));
        var type = new LatticeType<>("tags", Elements.<Tag>none(), factory, format);
        ReplicaBuilder stored = Replica.builder("eu").type(type).storage(new InMemoryStorage());
        Replica us = Replica.builder("us").type(type).open();
        try (Replica eu = stored.open()) {
            eu.object("seen", type).update(tags -> tags.add(TEA));
            eu.update(tx -> tx.object("seen", type).update(tags -> tags.addAll(List.of(MILK))));
        }

        try (Replica eu = stored.open()) {
            eu.object("seen", type).update(tags -> tags.add(RUM));
            eu.deltasSince(us.version()).forEach(us::receive);
        }

        assertEquals(Set.of(TEA, MILK, RUM), us.object("seen", type).read(GrowOnlySet::value));
    }

    @Test
    void register_replicates() {
        Lattice<Optional<Tag>> lattice = Lattice.maxOf();
        WireFormat<LatticeValue<Optional<Tag>>> format = WireFormat.of(
                WireFormat.<String>set(),
                state -> state.value().stream().map(Tag::name).collect(Collectors.toSet()),
                names -> new LatticeValue<>(names.stream().map(Tag::new).findAny(), lattice));
        var type = new LatticeType<>(
                "last-tag", new LatticeValue<>(lattice.bottom(), lattice), MaxRegister<Tag>::new, format);
        Replica eu = Replica.builder("eu").type(type).open();
        Replica us = Replica.builder("us").type(type).open();
        eu.onPush(us::receive);

        eu.object("last", type).update(register -> register.assign(TEA));

        assertEquals(Optional.of(TEA), us.object("last", type).read(MaxRegister::value));
    }

    @Test
    void builtinType_stillRefusesTheElementBeforeItChanges() {
        var seen = Replica.builder("eu").open().object("seen", GrowOnlySet.type());

        seen.update(tags -> {
            assertThrows(IllegalArgumentException.class, () -> tags.add(TEA));
            tags.add("milk");
        });

        assertEquals(Set.of("milk"), seen.read(GrowOnlySet::value));
    }

    @Test
    void classesThatNeedNoContext_takeANull() {
        assertEquals(Optional.of(TEA), new MaxRegister<Tag>(null).assign(TEA).value());
        assertEquals(Optional.of(TEA), new MinRegister<Tag>(null).assign(TEA).value());
        ConfirmationSet<Tag> confirmations = new ConfirmationSet<>(null);
        confirmations.confirm(TEA);
        assertEquals(Set.of(TEA), confirmations.value().confirmed());
    }
}
