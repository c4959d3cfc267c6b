// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.annotation.CheckReturnValue;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.Tally;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.document.Document;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.types.BuiltinTypes;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A call whose change would be lost is refused. */
class LostChangesTest {

    private static final Codec CODEC = Codec.builder()
            .register(Product.class, 100, Product::getNumber, (Integer number) -> new Product(number))
            .build();

    private final Random random = new Random(1);

    /** Its mutator joins the delta that it commits. */
    static final class Stamps extends CausalCrdt<DotSet, Object> {
        static final CausalType<Stamps, DotSet, Object> TYPE =
                new CausalType<>("stamps", DotSet.empty(), Stamps::new, WireFormat.dotSet());

        Stamps(ReplicaContext context, DotSet store) {
            super(context, store);
        }

        void stamp() {
            Dot dot = replicaContext().nextDot();
            supersede(DotSet.of(dot), dot);
        }

        void erase() {
            var delta = new Causal<>(DotSet.empty(), CausalContext.of(store()));
            join(delta);
            commit(store(), delta);
        }

        @Override
        public Boolean value() {
            return !store().isEmpty();
        }

        @Override
        public Object change(DotSet before, DotSet after) {
            return null;
        }
    }

    static final class Totals extends LatticeCrdt<Tally, Object> {
        static final CrdtType<Totals, Tally, Object> TYPE = new LatticeType<>(
                "totals",
                Tally.empty(),
                context -> new Totals(),
                GrowOnlyCounter.type().format());

        Totals() {
            super(Tally.empty());
        }

        @Override
        public Tally value() {
            return state();
        }

        @Override
        protected Object change(Tally before, Tally after) {
            return null;
        }

        @Override
        public void checkInvariants() {}
    }

    static List<ByStates<?, ?, ?>> causal() {
        return PlainTypes.stateBased().stream()
                .filter(each -> each.type() instanceof CausalType<?, ?, ?>)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.forms.PlainTypes#stateBased")
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void joinIntoAnObjectOfAReplica_isRefused(
            ByStates<T, D, C> subject) {
        T plain = CODEC.create(subject.type());
        D delta = subject.change(plain, random).get(0);
        var builder = Replica.builder("dublin").codec(CODEC);
        if (BuiltinTypes.find(subject.type().name()).isEmpty()) {
            builder.type(subject.type());
        }
        try (Replica replica = builder.open()) {
            var handle = replica.object("owned", subject.type());
            for (D joined : List.of(delta, plain.state())) {
                Object before = handle.read(Crdt::value);
                var refusal = assertThrows(IllegalStateException.class, () -> handle.update(it -> it.join(joined)));
                assertTrue(refusal.getMessage().contains("addAll(standalone.value())"), refusal.getMessage());
                assertThrows(
                        IllegalStateException.class,
                        () -> replica.update(
                                all -> all.object("owned", subject.type()).update(it -> it.join(joined))));
                assertEquals(before, handle.read(Crdt::value));
                handle.update(it -> subject.changes().get(0).accept(it, 3));
            }
        }
    }

    @Test
    void joinIntoAChildInAReplica_isRefused() {
        var plain = new Text();
        plain.append("tea");
        try (Replica replica = Replica.builder("dublin").open()) {
            var notes = replica.mapOf("notes", Text.type());
            assertThrows(IllegalStateException.class, () -> notes.update("ann", note -> note.join(plain.state())));
            assertThrows(
                    IllegalStateException.class,
                    () -> replica.document("page")
                            .update(page -> page.at("a", "b").updateText(text -> text.join(plain.state()))));
            assertEquals(Map.of(), notes.value());
            assertEquals(VersionVector.empty(), replica.version());
        }
    }

    @Test
    void ownTypes_mayJoinTheirChanges() {
        try (Replica here = Replica.builder("here")
                        .type(Stamps.TYPE)
                        .type(Totals.TYPE)
                        .open();
                Replica there = Replica.builder("there")
                        .type(Stamps.TYPE)
                        .type(Totals.TYPE)
                        .open()) {
            there.object("stamps", Stamps.TYPE).update(Stamps::stamp);
            there.deltasSince(here.version()).forEach(here::receive);
            here.object("stamps", Stamps.TYPE).update(Stamps::erase);
            Tally five = Tally.of(ReplicaId.of(1), 5);
            here.object("totals", Totals.TYPE).update(totals -> totals.join(five));
            here.deltasSince(there.version()).forEach(there::receive);
            assertEquals(false, there.object("stamps", Stamps.TYPE).read(Stamps::value));
            assertEquals(five, there.object("totals", Totals.TYPE).read(Totals::value));

            Stamps plain = CODEC.create(Stamps.TYPE);
            plain.stamp();
            assertThrows(
                    IllegalStateException.class,
                    () -> here.object("stamps", Stamps.TYPE).update(it -> it.join(plain.state())));
        }
    }

    @ParameterizedTest
    @MethodSource("causal")
    <T extends CausalCrdt<S, C> & Mergeable<T>, S extends DotStore<S>, C> void childOutsideOfAnUpdate_refusesChanges(
            ByStates<T, Causal<S>, C> subject) {
        var map = ObservedRemoveMap.create(String.class, (CausalType<T, S, C>) subject.type());
        List<T> children = new ArrayList<>();
        map.update("key", child -> {
            subject.changes().get(0).accept(child, 3);
            children.add(child);
        });
        children.add(map.get("key").orElseThrow());
        children.add(map.read("key", child -> child).orElseThrow());
        byte[] before = CODEC.save(map);
        for (T child : children) {
            assertThrows(
                    IllegalStateException.class, () -> subject.changes().get(0).accept(child, 4));
            assertThrows(IllegalStateException.class, child::removeAll);
            assertThrows(IllegalStateException.class, () -> child.join(child.state()));
            assertEquals(map.value().get("key"), child.value());
        }
        assertArrayEquals(before, CODEC.save(map));

        var peer = map.fork();
        for (int round = 0; round < 3; round++) {
            T snapshot = map.get("key").orElseThrow();
            Object value = peer.value().get("key");
            map.join(peer.update("key", child -> subject.change(child, random)));
            assertEquals(value, snapshot.value());
        }
    }

    @Test
    void jackson_refusesToReadAnyObject() throws IOException {
        var json = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        for (Sample sample : Sample.all(1)) {
            if (sample.instance() instanceof SerializableObject object) {
                for (String text : List.of("{}", "{\"a\":1}", "10", "[1]", "\"a\"", "true")) {
                    var refusal = assertThrows(
                            JsonMappingException.class,
                            () -> json.readValue(text, object.getClass()),
                            sample.name() + text);
                    assertTrue(refusal.getMessage().contains("codec.save"), refusal.getMessage());
                }
            }
        }
    }

    @Test
    void jackson_writesANestedDocumentAsOneThatStandsAlone() throws IOException {
        var shops = ObservedRemoveMap.create(String.class, ObservedRemoveMap.of(Document.type()));
        shops.update("eu", city -> city.update("cork", shop -> shop.at("visits").increment(2)));
        assertEquals(
                "{'eu':{'cork':{'visits':2}}}",
                new ObjectMapper().writeValueAsString(shops).replace('"', '\''));
    }

    @Test
    @Tag("slow")
    void methodsThatOnlyPrepareAnOperation_areMarked() {
        List<Method> preparing = PlainTypes.operationBased().stream()
                .flatMap(each -> Arrays.stream(each.type().create().getClass().getMethods()))
                .filter(method -> !method.isBridge()
                        && method.getReturnType().getSimpleName().matches("Add|Assign|.*Operation"))
                .toList();
        var classes = new ClassFileImporter()
                .importClasses(preparing.stream().map(Method::getDeclaringClass).toArray(Class<?>[]::new));
        assertFalse(preparing.isEmpty());
        for (Method method : preparing) {
            assertTrue(
                    classes.get(method.getDeclaringClass())
                            .getMethod(method.getName(), method.getParameterTypes())
                            .isAnnotatedWith(CheckReturnValue.class),
                    () -> method + " only prepares an operation, so it needs @CheckReturnValue");
        }
    }
}
