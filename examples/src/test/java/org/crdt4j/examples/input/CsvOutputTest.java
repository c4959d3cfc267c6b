// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CsvOutputTest {

    @TempDir
    Path directory;

    @Test
    void cellsOfAResult_areNoFormulas() throws Exception {
        Path file = directory.resolve("out.csv");
        try (CsvOutput out = CsvOutput.open(file, "sku", "units")) {
            out.writeRecord("=HYPERLINK(A1)", "-5");
            out.writeRecord("+cmd|' /C calc'!A0", "+3");
            out.writeRecord("@SUM(A1:A2)", "-97.74");
            out.writeRecord(List.of("-1+2", ""));
            out.writeRecord("a=b", "7");
        }
        assertEquals(
                List.of(
                        "sku,units",
                        "'=HYPERLINK(A1),-5",
                        "'+cmd|' /C calc'!A0,+3",
                        "'@SUM(A1:A2),-97.74",
                        "'-1+2,",
                        "a=b,7"),
                Files.readAllLines(file));
    }

    @Test
    void spreadsheetThatSplitsAtSemicolonsOrTabs_findsNoFormulaEither() throws Exception {
        Path file = directory.resolve("out.csv");
        try (CsvOutput out = CsvOutput.open(file, "units", "sku")) {
            for (String sku : List.of("a;=1+1", "a\t@A1;+1;", "a\n=1+1", "a; \"=1", "\tb", "a;b-c")) {
                out.writeRecord("1", sku);
            }
        }
        assertEquals(
                List.of(
                        "units,sku",
                        "1,a;'=1+1",
                        "1,a\t'@A1;'+1;",
                        "1,\"a",
                        "'=1+1\"",
                        "1,\"a;' \"\"=1\"",
                        "1,'\tb",
                        "1,a;b-c"),
                Files.readAllLines(file));
    }
}
