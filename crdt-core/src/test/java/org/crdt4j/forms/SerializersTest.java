// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.JavaSerializer;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.document.Document;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.house.Scale;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.types.BuiltinTypes;
import org.crdt4j.sequence.Text;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects, states, deltas and operations of every built-in type survive the serializers of an application. */
class SerializersTest {

    @TempDir
    Path folder;

    /* The jars that are left out select the Kryo 4 of Spark, no Kryo, or the Kryo 5 that all other tests have. */
    static Stream<Arguments> classPaths() {
        return Stream.of(
                        Arguments.of("kryo-5.*", "3", Scale.isFull() ? "kryo kryo-registered" : "kryo"),
                        Arguments.of(
                                "(kryo|jackson)-.*",
                                "4",
                                Scale.isFull() ? "java versioned versioned-registered" : "java versioned"),
                        Arguments.of("kryo-shaded.*", "2", "kryo kryo-registered"))
                .limit(Scale.isFull() ? 3 : 2);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("classPaths")
    void everyType_reachesAnotherProcess(String leftOut, String seed, String hosts) throws Exception {
        List<String> jars =
                new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        assertTrue(jars.removeIf(jar -> new File(jar).getName().matches(leftOut)));
        for (String step : List.of("write", "check")) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xmx256m",
                    "-cp",
                    String.join(File.pathSeparator, jars),
                    SampleFiles.class.getName(),
                    step,
                    folder.toString(),
                    seed));
            command.addAll(List.of(hosts.split(" ")));
            Path log = folder.resolve("log");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(5, TimeUnit.MINUTES));
                assertEquals(
                        0,
                        process.exitValue(),
                        "If this log names a class of a new type, give that class Serializable, the Kryo annotations and"
                                + " writeReplace, as PnCounter.Tallies has them, and a row in FormTable:\n"
                                + Files.readString(log));
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "kryo", "kryo-registered"})
    void recordedForms_areRead(String host) throws IOException {
        SampleFiles.check(Path.of("src/test/resources/serial-forms/0.6.0", host + ".gz"), Host.named(host), 1);
    }

    @Test
    void everyBuiltInType_hasItsRowsInTheTableOfForms() {
        List<Object> values = new ArrayList<>();
        BuiltinTypes.all().forEach(type -> {
            values.add(type.create(PlainTypes.context(1)));
            values.add(type.bottom());
        });
        BuiltinTypes.operationBased().forEach(type -> values.add(type.create()));
        for (Object value : values) {
            assertTrue(
                    FormTable.numberOf(value) >= 0,
                    () -> value.getClass().getName() + " needs a row at the end of FormTable.ROWS");
        }
    }

    /** Java serialization confuses references to an inherited method, such as the {@code ::merge} of two types in one Spark job. */
    @Test
    void everyClass_declaresMergeItself() throws NoSuchMethodException {
        for (Class<?> type : FormTable.classes()) {
            if (Mergeable.class.isAssignableFrom(type)) {
                assertEquals(type, type.getDeclaredMethod("merge", type).getReturnType());
            }
        }
    }

    @Test
    void valuesOfTheApplication_keepTheirClasses_andAreCopied() {
        var lists = new LastWriterWinsRegister<ArrayList<String>>();
        lists.assign(new ArrayList<>(List.of("tea")));
        Kryo kryo = new Kryo();
        kryo.setRegistrationRequired(false);
        ArrayList<String> copied = kryo.copy(lists).value().orElseThrow();
        assertEquals(List.of("tea"), copied);
        assertNotSame(lists.value().orElseThrow(), copied);
    }

    @Test
    void collectionsOfTheLibrary_needNoRegistration() {
        var document = new Document();
        document.write(new PlainTypes.Order(
                "a", new ArrayList<>(List.of(1)), Set.of("x"), Map.of("k", List.of(2)), BigDecimal.ONE));
        Kryo kryo = new Kryo();
        CrdtSerializer.register(kryo);
        assertEquals(document, kryo.copy(document));
        assertEquals(
                document,
                kryo.copy(
                        Codec.standard().load(Document.type(), Codec.standard().save(document))));
    }

    @Test
    void badInput_isRefused() {
        Kryo kryo = new Kryo();
        kryo.register(Product.class, 16_003);
        assertThrows(IllegalArgumentException.class, () -> CrdtSerializer.register(kryo));
        CrdtSerializer.register(kryo, 500);
        Output out = new Output(256, -1);
        kryo.writeObject(out, new PnCounter());
        assertThrows(IncompatibleTypeException.class, () -> kryo.readObject(new Input(out.toBytes()), Text.class));
        assertThrows(CorruptDataException.class, () -> kryo.readObject(new Input(new byte[20]), PnCounter.class));

        var large = new AddWinsSet<String>();
        large.add("x".repeat(Limits.defaults().maxValueBytes() + 1));
        assertThrows(LimitExceededException.class, () -> kryo.writeObject(out, large));
    }

    @Test
    void mapOfAnOwnType_isRefused_butItsStateIsWritten() {
        var flags = EnableWinsFlag.type();
        var own = new CausalType<>("own", flags.bottomStore(), flags::over, flags.storeFormat());
        var map = ObservedRemoveMap.create(String.class, own);
        map.update("light", EnableWinsFlag::enable);
        Host host = Host.named("java");
        assertThrows(IllegalArgumentException.class, () -> host.write().apply(map));
        assertEquals(map.state(), host.copy().apply(map.state()));
    }

    @Test
    void recordsOfTheLibrary_canBeRegisteredAsValuesOfACodec() {
        Codec codec = Codec.builder()
                .register(ReplicaId.class, 100)
                .register(Dot.class, 101)
                .build();
        var dots = new AddWinsSet<Dot>();
        dots.add(new Dot(ReplicaId.of(1), 2));
        assertEquals(dots, codec.load(AddWinsSet.<Dot>type(), codec.save(dots)));
    }

    record Basket(List<String> names, Set<Integer> sizes, Map<String, List<Integer>> parts) implements Serializable {}

    @ParameterizedTest
    @ValueSource(strings = {"java", "kryo", "kryo-registered", "versioned", "versioned-registered"})
    void loadedValues_passTheSerializer_andStayReadOnly(String name) {
        Host host = Host.named(name, Basket.class);
        Codec codec = Codec.builder().register(Basket.class, 100).build();
        var baskets = new AddWinsSet<Basket>();
        baskets.add(new Basket(List.of(), Set.of(), Map.of()));
        baskets.add(new Basket(List.of("a"), Set.of(1), Map.of("k", List.of(1))));
        baskets.add(new Basket(Arrays.asList("a", null), Set.of(1, 2), Map.of("k", List.of(), "l", List.of(1, 2))));
        var loaded = codec.load(baskets.crdtType(), codec.save(baskets));
        assertEquals(baskets, host.read().apply(host.write().apply(loaded)));
        for (Basket basket : loaded.value()) {
            Basket read = (Basket) host.read().apply(host.write().apply(basket));
            assertEquals(basket, host.read().apply(host.write().apply(read)));
            assertEquals(basket.parts(), host.copy().apply(basket.parts()));
            assertThrows(UnsupportedOperationException.class, () -> read.names().add("b"));
            assertThrows(UnsupportedOperationException.class, () -> read.sizes().add(3));
            assertThrows(UnsupportedOperationException.class, () -> read.parts().clear());
        }
    }

    @Test
    void register_keepsTheRegistrationsOfTheApplication() {
        Kryo kryo = new Kryo();
        var own = kryo.register(ReplicaId.class, new JavaSerializer(), 77);
        CrdtSerializer.register(kryo);
        assertEquals(own, kryo.getRegistration(ReplicaId.class));
        assertEquals(16_001, kryo.getRegistration(Dot.class).getId());

        var versioned = new com.esotericsoftware.kryo.kryo5.Kryo();
        versioned.setRegistrationRequired(false);
        versioned.register(ReplicaId.class, 77);
        assertEquals(-1, versioned.getRegistration(Dot.class).getId());
        VersionedCrdtSerializer.register(versioned);
        assertEquals(77, versioned.getRegistration(ReplicaId.class).getId());
        assertEquals(16_001, versioned.getRegistration(Dot.class).getId());
    }

    static final class Person implements Serializable {
        private static final long serialVersionUID = 1L;

        final AddWinsSet<Person> friends = new AddWinsSet<>();
        final ArrayList<Person> relatives = new ArrayList<>();
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "kryo", "versioned"})
    void cycleThroughAnObject_isRefusedWhenItIsWritten(String name) {
        Host host = Host.named(name);
        Person ann = new Person();
        Person bob = new Person();
        ann.friends.add(bob);
        bob.relatives.add(bob);
        Person read = (Person) host.read().apply(host.write().apply(ann));
        assertTrue(read.friends.contains(
                read.friends.value().iterator().next().relatives.get(0)));

        bob.relatives.add(ann);
        assertThrows(IllegalArgumentException.class, () -> host.write().apply(ann.friends));
        bob.relatives.clear();
        bob.friends.add(ann);
        assertThrows(IllegalArgumentException.class, () -> host.write().apply(ann.friends));
        assertThrows(IllegalArgumentException.class, () -> host.copy().apply(ann.friends));
    }
}
