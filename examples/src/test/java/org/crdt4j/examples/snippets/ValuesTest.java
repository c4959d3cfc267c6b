// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The snippets of docs/guide/values.md, and those of docs/guide/records.md that declare changes. */
final class ValuesTest {

    enum Size {
        SMALL,
        LARGE
    }

    record Item(String name, int amount, Size size) {}

    static final Codec CODEC =
            Codec.builder().register(Item.class, 100).register(Size.class, 101).build();

    record FirstCustomer(String name, int age, String city) {}

    // released first: record Customer(String name, int age, String city)
    record Customer(String email, String name, String town) {}

    static final ClassHistory HISTORY = ClassHistory.start("name", "age", "city")
            .inDocuments()
            .added("email", "") // what older values have
            .renamed("city", "town")
            .removed("age", 0); // what older replicas find in new values

    @Test
    void values_ofTwoVersions() throws Throwable {
        assertEquals(
                List.of(
                        "Optional[Customer[email=, name=Ann, town=Cork]]",
                        "Optional[FirstCustomer[name=Bob, age=0, city=Vigo]]"),
                Printed.by(ValuesTest::showHistory));
    }

    private static void showHistory() {
        Codec older = Codec.builder().register(FirstCustomer.class, 100).build();
        Codec newer = Codec.builder().register(Customer.class, 100, HISTORY).build();
        Replica dublin = Replica.builder("dublin").codec(older).open();
        Replica madrid = Replica.builder("madrid").codec(newer).open();

        dublin.map("customers").put(1, new FirstCustomer("Ann", 42, "Cork"));
        madrid.map("customers").put(2, new Customer("bob@example.org", "Bob", "Vigo"));
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);

        System.out.println(madrid.map("customers").get(1)); // Optional[Customer[email=, name=Ann, town=Cork]]
        System.out.println(dublin.map("customers").get(2)); // Optional[FirstCustomer[name=Bob, age=0, city=Vigo]]
    }

    // released first: record Job(String site, State state), with the states OPEN and DONE
    enum State {
        OPEN,
        COMPLETED
    }

    record Job(String location, State state) {}

    static final ClassHistory JOB =
            ClassHistory.start("site", "state").inDocuments().renamed("site", "location");

    static final Codec SECOND_VERSION = Codec.builder()
            .register(Job.class, 100, JOB)
            .register(State.class, 101, EnumHistory.start().renamed("DONE", State.COMPLETED))
            .build();

    @Test
    void document_keepsTheFirstNames() {
        var job = Replica.builder("eu").codec(SECOND_VERSION).open().document("job");
        job.write(new Job("Cork", State.COMPLETED));

        assertEquals(Map.of("site", "Cork", "state", "DONE"), job.toMap());
        assertEquals(new Job("Cork", State.COMPLETED), job.read(Job.class));
    }

    @Test
    void classes_areDescribed() {
        assertEquals(
                List.of("100 record Item(String name, int amount, Size size)", "101 enum Size[LARGE, SMALL]"),
                CODEC.describeClasses());
    }

    @Test
    void classes_withACodecOfTheirOwn() {
        Codec codec = Codec.builder()
                .register(Path.class, 100, Path::toString, Path::of)
                .register(
                        Pattern.class,
                        101,
                        pattern -> List.of(pattern.pattern(), pattern.flags()),
                        parts -> Pattern.compile((String) parts.get(0), (Integer) parts.get(1)))
                .build();
        Replica replica = Replica.builder("eu").codec(codec).open();
        replica.set("files").add(Path.of("a", "b"));
        assertEquals(Set.of(Path.of("a", "b")), replica.set("files").snapshot());
    }
}
