// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.util.List;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new JVM loads only the types and the formats of values that it uses. */
@Tag("slow")
final class ColdStartTest {

    /** Makes one kind of write, and passes it to a second replica. */
    static final class Program {

        record Customer(String name, int age) {}

        public static void main(String[] arguments) {
            try (Replica eu = Replica.builder("eu").open();
                    Replica us = Replica.builder("us").open()) {
                switch (arguments[0]) {
                    case "counter" -> eu.counter("visits").increment();
                    case "record" -> eu.document("ann").write(new Customer("Ann", 30));
                    default -> eu.operations("visits", OpPnCounter.type()).update(counter -> counter.increment(1));
                }
                eu.deltasSince(us.version()).forEach(us::receive);
            }
        }
    }

    @Test
    void counter_loadsNoOtherType() throws Exception {
        check("counter", 700, "sequence.", "sketch.", "tree.", "op.OpText", "codec.Times");
    }

    @Test
    @Tag("long")
    void record_loadsOnlyTheKindsOfItsComponents() throws Exception {
        check("record", 1_100, "sequence.RichStore", "sketch.", "tree.", "op.OpText");
    }

    @Test
    @Tag("long")
    void operationBasedCounter_loadsNoOtherType() throws Exception {
        check("operations", 800, "sequence.RichStore", "sketch.", "tree.", "op.OpText");
    }

    private static void check(String write, int most, String... unused) throws Exception {
        Process process = Jvm.of(Program.class)
                .options("-Xlog:class+load::none")
                .process(write)
                .start();
        List<String> loaded;
        try (BufferedReader output = process.inputReader()) {
            loaded = output.lines()
                    .filter(line -> line.startsWith("org.crdt4j."))
                    .map(line -> line.split(" ", 2)[0])
                    .toList();
        }
        assertEquals(0, process.waitFor());
        assertTrue(loaded.contains(Replica.class.getName()));
        for (String start : unused) {
            assertEquals(
                    List.of(),
                    loaded.stream()
                            .filter(name -> name.startsWith("org.crdt4j." + start))
                            .toList());
        }
        assertEquals(
                List.of(),
                loaded.stream()
                        .filter(name -> name.contains("codec.Times$$Lambda"))
                        .toList());
        assertTrue(loaded.size() <= most, loaded.size() + " classes of the library, lambdas included");
    }
}
