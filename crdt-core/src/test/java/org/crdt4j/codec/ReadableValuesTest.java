// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoSerializable;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.crdt4j.crdt.WireFormat;
import org.junit.jupiter.api.Test;

/** The codec refuses a value that would lose content, and accepts the similar values that lose none. */
@SuppressWarnings({"serial", "JdkObsolete", "JavaUtilDate"})
final class ReadableValuesTest {

    private static <T> T copyOf(T value) {
        return copyOf(value, Codec.builder().register(value.getClass(), 100).build());
    }

    private static <T> T copyOf(T value, Codec codec) {
        return codec.decode(WireFormat.<T>value(), codec.encode(WireFormat.value(), value));
    }

    private static void assertRefused(Object value, String member) {
        String message = assertThrows(IllegalArgumentException.class, () -> copyOf(value))
                .toString();
        assertTrue(message.contains(member), message);
    }

    static final class Reading implements KryoSerializable {
        int sensor;
        transient int level;
        transient int cachedHash;

        @Override
        public void write(Kryo kryo, Output out) {
            out.writeInt(sensor);
            out.writeInt(level);
        }

        @Override
        public void read(Kryo kryo, Input in) {
            sensor = in.readInt();
            level = in.readInt();
        }
    }

    @Test
    void classThatWritesItself_isRefusedOnlyIfATransientFieldHasContent() {
        Reading cached = new Reading();
        cached.sensor = 4;
        cached.cachedHash = 77;
        assertEquals(4, copyOf(cached).sensor);

        Reading measured = new Reading();
        measured.level = 9;
        assertRefused(measured, "Reading.level");
    }

    @Test
    void decodedObject_staysWritable() {
        Reading decoded = copyOf(new Reading());
        decoded.level = 9;
        assertEquals(0, copyOf(decoded).level);
    }

    static final class Deadline extends Date {
        Deadline() {
            super(0);
        }
    }

    @Test
    void contentThatOnlyJavaSerializationWrites_isRefused() {
        Deadline deadline = new Deadline();
        deadline.setTime(5);
        assertRefused(deadline, "Date.fastTime");
    }

    static final class Frozen<T> extends AbstractList<T> {
        private final List<T> elements;

        private Frozen(List<T> elements) {
            this.elements = elements;
        }

        static <T> Frozen<T> copyOf(Collection<T> elements) {
            return new Frozen<>(List.copyOf(elements));
        }

        @Override
        public T get(int index) {
            return elements.get(index);
        }

        @Override
        public int size() {
            return elements.size();
        }
    }

    record Grid(Frozen<Frozen<Integer>> rows) {}

    @Test
    void immutableCollectionOfALibrary_isCreatedByItsCopyOf() {
        Grid grid = new Grid(Frozen.copyOf(List.of(Frozen.copyOf(List.of(1, 2)))));
        assertEquals(2, copyOf(grid).rows().get(0).get(1));
    }

    record Ranking(SortedSet<Integer> scores) {}

    @Test
    void sortedSetWithAComparator_getsTheNaturalOrder() {
        Ranking ranking = new Ranking(new TreeSet<>(Set.of(1, 2)).descendingSet());
        assertEquals(List.of(1, 2), List.copyOf(copyOf(ranking).scores()));
    }

    record Languages(List<SortedSet<Locale>> groups) {
        Languages {
            List<SortedSet<Locale>> sorted = new ArrayList<>();
            for (Collection<Locale> group : groups) {
                sorted.add(byText(group));
            }
            groups = sorted;
        }
    }

    private static SortedSet<Locale> byText(Collection<Locale> locales) {
        SortedSet<Locale> sorted = new TreeSet<>(Comparator.comparing(Locale::toString));
        sorted.addAll(locales);
        return sorted;
    }

    @Test
    void collectionThatTheConstructorCreatesAgain_isAccepted() {
        Languages languages = new Languages(List.of(byText(List.of(Locale.UK, Locale.FRANCE))));
        assertEquals(languages, copyOf(copyOf(languages)));
    }

    record Spoken(SortedSet<Locale> all) implements Skill {}

    record Steps(Map<String, Queue<String>> byDay) implements Skill {}

    sealed interface Skill {}

    record Person(Skill skill) {}

    @Test
    void collectionWithACustomCodec_isAccepted() {
        Spoken spoken = new Spoken(byText(List.of(Locale.UK)));
        Codec codec = Codec.builder()
                .register(Spoken.class, 100)
                .register(SortedSet.class, 101, set -> set.first(), first -> byText(List.of((Locale) first)))
                .build();
        assertEquals(spoken, copyOf(spoken, codec));
    }

    @Test
    void caseOfASealedType_followsTheSameRules() {
        assertRefused(new Person(new Spoken(byText(List.of(Locale.UK)))), "Spoken.all");
        Person person = new Person(new Steps(Map.of("monday", new LinkedList<>(List.of("a", "b")))));
        assertEquals("a", ((Steps) copyOf(person).skill()).byDay().get("monday").peek());
    }

    @Test
    void readerOfACustomCodec_getsTheClassThatItsWriterReturns() {
        Codec codec = Codec.builder()
                .<Ranking, TreeSet<Integer>>register(
                        Ranking.class, 100, ranking -> new TreeSet<>(ranking.scores()), scores -> new Ranking(scores))
                .build();
        Ranking ranking = new Ranking(new TreeSet<>(Set.of(1, 2)));
        assertEquals(ranking, copyOf(ranking, codec));
    }
}
