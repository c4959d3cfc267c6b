// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.OpType;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.types.BuiltinTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The law of costs for every built-in type. {@code -Dcosts=text,record} checks only the types with these names. */
@Tag("slow")
class BuiltinCostsTest {

    private static final Map<String, List<CostLaws<?>>> LAWS = BuiltinCosts.all();
    private static final Map<String, BulkCosts<?>> BULK_LAWS = BuiltinBulkCosts.all();

    private static final Pattern BOUND = Pattern.compile("O\\(([^)]+)\\)");
    private static final Pattern SMALL_TERM = Pattern.compile("1|log n|(log )?replicas|concurrent \\w+|hashes|depth");

    static Stream<String> chosen() {
        String names = System.getProperty("costs");
        if (names != null) {
            return Stream.of(names.split(","));
        }
        // The gate has one type for each way in which a replica holds objects.
        return Scale.isFull()
                ? LAWS.keySet().stream()
                : Stream.of("add-wins-set", "pn-counter", "text", "op-add-wins-set");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    void operationCostsWhatItChanges(String type) {
        // The first law is that of the type itself. The others add its handle, and its use in documents.
        boolean takesAll = Scale.isFull() || System.getProperty("costs") != null;
        List<CostLaws<?>> laws = takesAll ? LAWS.get(type) : LAWS.get(type).subList(0, 1);
        assertAll(laws.stream().map(law -> law::check));
    }

    static Stream<String> chosenWithKeys() {
        return chosen().filter(BULK_LAWS::containsKey);
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("chosenWithKeys")
    void changeOfAllElementsIsLinear(String type) {
        BULK_LAWS.get(type).check();
    }

    @Test
    void everySetAndMapHasAChangeOfAllElements() {
        List<String> missing = LAWS.keySet().stream()
                .filter(name -> name.matches(".*-(set|map)\\b.*") && !BULK_LAWS.containsKey(name))
                .toList();
        assertEquals(List.of(), missing, "BuiltinBulkCosts has to say how all elements of these types change");
        assertTrue(LAWS.keySet().containsAll(BULK_LAWS.keySet()), "a law with another name would not run");
    }

    @Test
    void everyBuiltinTypeIsDescribed() {
        List<String> missing = Stream.concat(
                        BuiltinTypes.all().stream().map(CrdtType::name),
                        BuiltinTypes.operationBased().stream().map(OpType::name))
                .filter(name -> !LAWS.containsKey(name))
                .toList();
        assertEquals(List.of(), missing, "BuiltinCosts has to say how these types grow and change");
    }

    static Stream<String> described() {
        return LAWS.keySet().stream();
    }

    /** The table may promise a small cost only where the law demands it, and may admit a large one only where the law does. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("described")
    void tableOfCostsSaysWhatTheLawChecks(String type) throws IOException {
        List<String> row = rowOf(type);
        boolean readsWhole = LAWS.get(type).stream().anyMatch(CostLaws::readsWhole);
        assertTrue(BOUND.matcher(row.get(1)).find(), () -> "no cost in " + row);
        assertEquals(readsWhole, growsWithSize(row.get(1)), () -> "the cost of a change in " + row);
        assertFalse(growsWithSize(row.get(2)), () -> "the cost of a join in " + row);
    }

    private static boolean growsWithSize(String cell) {
        return BOUND.matcher(cell)
                .results()
                .flatMap(bound -> Stream.of(bound.group(1).split(" \\+ ")))
                .anyMatch(term -> !SMALL_TERM.matcher(term).matches());
    }

    /* An operation-based type without a row has that of its state-based twin. */
    private static List<String> rowOf(String type) throws IOException {
        List<List<String>> rows = linesOnCosts().stream()
                .filter(line -> line.startsWith("| "))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
        return Stream.of(type, type.replaceFirst("^op-", ""))
                .map(BuiltinCostsTest::heading)
                .flatMap(heading -> rows.stream()
                        .filter(row -> List.of(row.get(0).split(", ")).contains(heading)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "the table under \"Costs\" on a page in docs/types needs a row for " + heading(type)));
    }

    /* The lines of the section "Costs" of each page in docs/types. */
    private static List<String> linesOnCosts() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> pages = Files.list(Path.of("..", "docs", "types"))) {
            for (Path page : pages.sorted().toList()) {
                Files.readAllLines(page).stream()
                        .dropWhile(line -> !line.equals("## Costs"))
                        .skip(1)
                        .takeWhile(line -> !line.startsWith("## "))
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    /* add-wins-set(parameters) is the class AddWinsSet */
    private static String heading(String type) {
        if (type.equals(BuiltinCosts.RECORD)) {
            return "a record in a `Document`";
        }
        return Stream.of(type.replaceFirst("\\(.*", "").split("-"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining("", "`", "`"));
    }
}
