// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.crdt4j.examples.input.InputException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MovementFileTest {

    private static final String HEADER = "seq,invoice,kind,sku,qty,stock_delta,ts,price_pence,customer,region,note\n";

    @TempDir
    Path directory;

    private Path file(byte[] content) throws IOException {
        return Files.write(directory.resolve("input.csv"), content);
    }

    private List<Movement> read(String content) throws IOException, InputException {
        return MovementFile.read(file(content.getBytes(StandardCharsets.UTF_8)));
    }

    private String complaint(byte[] content) throws IOException {
        Path file = file(content);
        String message = assertThrows(InputException.class, () -> MovementFile.read(file))
                .getMessage();
        assertTrue(message.startsWith(file.toString()), message);
        assertEquals(1, message.lines().count(), message);
        return message.substring(file.toString().length());
    }

    private String complaint(String content) throws IOException {
        return complaint(content.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] gzip(String content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void exponents_areRead_unlessDigitsMayBeLost() throws Exception {
        String rows = "sku;region;stock_delta;ts\nS;EIRE;%s;2011-01-10T10:36:00\n";
        assertEquals(read(rows.formatted("-6")), read(rows.formatted("-6E+00")));
        assertEquals(read(rows.formatted("-6")), read(rows.formatted("\u22126")));
        assertEquals(read(rows.formatted("1200")), read(rows.formatted("1,200E+03")));
        assertEquals(
                ", line 2: stock_delta may have been rounded by a spreadsheet: \"1,44152E+09\"; write all its digits",
                complaint(rows.formatted("1,44152E+09")));
        assertEquals(", line 2: stock_delta is not a whole number: \"6E-01\"", complaint(rows.formatted("6E-01")));
    }

    @Test
    void plainLine_isOneMovement() throws Exception {
        List<Movement> movements =
                read(HEADER + "1,536365,sale,85123A,6,-6,2010-12-01T08:26:00,255,17850,United Kingdom,\n");
        assertEquals(
                List.of(new Movement("85123A", "United Kingdom", -6, LocalDateTime.of(2010, 12, 1, 8, 26))), movements);
    }

    @Test
    void quotedFields_mayHoldCommasQuotesAndLineEnds() throws Exception {
        List<Movement> movements = read(HEADER
                + "1,A,adjust,22617,-5,-5,2011-01-10T10:36:00,0,,\"Korea, \"\"South\"\"\",\"mouldy,\nthrown away.\"\n"
                + "2,B,sale,gift 1,1,-1,2011-01-10T10:37:00,0,,Spain,\n");
        assertEquals("Korea, \"South\"", movements.get(0).country());
        assertEquals("gift 1", movements.get(1).sku());
    }

    @Test
    void gzippedFile_isUnpackedWhateverItsName() throws Exception {
        Path file = file(gzip(HEADER + "1,A,sale,S,1,-1,2011-01-10T10:36:00,0,,Spain,\n"));
        assertEquals(1, MovementFile.read(file).size());
    }

    @Test
    void columns_areFoundByNameInAnyOrder() throws Exception {
        List<Movement> movements = read("\ufeffregion,ts,extra,stock_delta,sku\nEIRE,2011-01-10T10:36:00,x,4,S\n");
        assertEquals(List.of(new Movement("S", "EIRE", 4, LocalDateTime.of(2011, 1, 10, 10, 36))), movements);
    }

    @Test
    void windowsLineEnds_areRead() throws Exception {
        assertEquals(
                2,
                read("sku,region,stock_delta,ts\r\nS,EIRE,4,2011-01-10T10:36:00\r\nT,EIRE,4,2011-01-10T10:36:00\r\n")
                        .size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sku;region;stock_delta;ts\nS;Cura\u00e7ao;4;2011-01-10T10:36:00\n",
                "sku\tregion\tstock_delta\tts\nS\tCura\u00e7ao\t4\t2011-01-10 10:36:00\n",
                "sku;region;stock_delta;ts\nS;Cura\u00e7ao;4,0;2011/01/10 10:36:00\n",
                "sku,region,stock_delta,ts\nS,Cura\u00e7ao,4.0,2011/01/10 10:36\n",
                "Stock report, \"final\" version\n\nSKU;Region;Stock Delta;TS\nS;Cura\u00e7ao;4;10.01.2011 10:36\n",
                "Stock,,,\r\n# by sku, region, day, hour\r\nsku,region,stock-delta,ts\r\nS,Cura\u00e7ao,4,10 Jan 2011 10:36:00\r\n",
                "\"Sku\",Region,StockDelta,ts\nS,Cura\u00e7ao,4,\"January 10, 2011 10:36 AM\"\n",
                "SKU, Region ,stock_delta,ts\nS, Cura\u00e7ao, 4, 2011-01-10 10:36:00\n",
                "sku,region,stock_delta,ts\n   \nS,Curac\u0327ao\u00a0,4,2011-01-10T10:36:00\n,,,\n"
            })
    void whatSpreadsheetsAndPeopleMakeOfAFile_isTheSameMovement(String content) throws Exception {
        List<Movement> expected = List.of(new Movement("S", "Cura\u00e7ao", 4, LocalDateTime.of(2011, 1, 10, 10, 36)));
        assertEquals(expected, read(content));
        assertEquals(expected, MovementFile.read(file(content.getBytes(StandardCharsets.UTF_16))));
        assertEquals(expected, MovementFile.read(file(("\ufeff" + content).getBytes(StandardCharsets.UTF_16LE))));
    }

    @Test
    void movements_areInOrderOfTimeAndOtherwiseOfTheFile() throws Exception {
        List<Movement> movements = read("""
            sku,region,stock_delta,ts
            C,EIRE,1,2011-01-02T00:00:00
            A,EIRE,1,2011-01-01T00:00:00
            B,EIRE,1,2011-01-02T00:00:00
            """);
        assertEquals(
                List.of("A", "C", "B"), movements.stream().map(Movement::sku).toList());
    }

    @Test
    void linesAboveTheHeader_count_andMustNotBeData() throws Exception {
        String header = "sku,region,stock_delta,ts\n";
        assertEquals(", line 5: has 1 field instead of 4: \"S\"", complaint("sep=,\nTitle\n\n" + header + "S\n"));
        assertEquals(
                ", line 2: looks like a row, but stands above the header; move it down, or begin it with #",
                complaint("Title\nS,EIRE,1,2011-01-10\n" + header + "T,EIRE,1,2011-01-10\n"));
    }

    private static String withTimes(String... times) {
        StringBuilder content = new StringBuilder("sku,region,stock_delta,ts\n");
        Arrays.stream(times)
                .forEach(time -> content.append("S,EIRE,1,").append(time).append('\n'));
        return content.toString();
    }

    @Test
    void dateWithoutATime_isMidnight() throws Exception {
        assertEquals(
                read(withTimes("2010-12-01T00:00", "2010-12-01T00:00")), read(withTimes("01.12.2010", "1 Dec 2010")));
    }

    @Test
    void datesWithSlashes_areRead_onlyIfTheColumnShowsTheirOrder() throws Exception {
        List<Movement> expected = read(withTimes("2010-12-01T20:26", "2010-12-13"));
        assertEquals(expected, read(withTimes("01/12/2010 20:26", "13/12/2010")));
        assertEquals(expected, read(withTimes("12/1/2010 8:26 PM", "12/13/2010")));
        String ambiguous = ": ts is ambiguous; the dates do not show whether the day or the month comes first: ";
        assertTrue(complaint(withTimes("01/12/2010", "02/12/2010")).startsWith(", line 2" + ambiguous));
        assertTrue(complaint(withTimes("13/12/2010", "12/13/2010")).startsWith(", line 3" + ambiguous));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"31.02.2011", "01.12.10", "2010-12-01T25:00", "2010-12-01T08:26+01:00", "1 Dec 2010 13:00 PM"})
    void impossibleOrIncompleteTimes_areRefused(String time) throws Exception {
        assertTrue(complaint(withTimes(time)).startsWith(", line 2: ts is not a time like"));
    }

    @Test
    void headerAlone_isSaidToBeEmpty() throws Exception {
        assertEquals(": is empty; there are no rows after the header", complaint(HEADER));
        assertEquals(": is empty; there are no rows after the header", complaint(HEADER + ",,,,,,,,,,\n\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'PK\u0003\u0004\u0014' | save the sheet as CSV",
                "'\u00d0\u00cf\u0011\u00e0\u00a1' | save the sheet as CSV",
                "'BZh91AY' | bunzip2",
                "'\u00fd7zXZ\u0000' | unxz",
                "'(\u00b5/\u00fd$' | unzstd",
                "'%PDF-1.7' | a CSV file is needed"
            })
    void otherForms_areNamedWithTheWayOut(String start, String advice) throws Exception {
        String complaint = complaint((start + " and more").getBytes(StandardCharsets.ISO_8859_1));
        assertTrue(complaint.contains(advice), complaint);
    }

    @Test
    void lineThatNamesTheSeparator_isNoHeader() throws Exception {
        for (String first : List.of("sep=;\r\n", "\ufeffsep=;\n", "\"sep=;\"\n")) {
            List<Movement> movements = read(first + "sku;region;stock_delta;ts\nA,B;EIRE;4;2011-01-10T10:36:00\n");
            assertEquals("A,B", movements.get(0).sku());
        }
        assertEquals(", line 3: has 1 field instead of 4: \"S\"", complaint("sep=,\nsku,region,stock_delta,ts\nS\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "S,EIRE,x,2011-01-10T10:36:00             | , line 3: stock_delta is not a whole number: \"x\"",
                "S,EIRE,1.5,2011-01-10T10:36:00           | , line 3: stock_delta is not a whole number: \"1.5\"",
                "S,EIRE,1.000,2011-01-10T10:36:00         | , line 3: stock_delta is ambiguous; it may have a"
                        + " thousands separator: \"1.000\"; write it without a separator",
                "S,EIRE,,2011-01-10T10:36:00              | , line 3: stock_delta is not a whole number: \"\"",
                "S,EIRE,1000000000001,2011-01-10T10:36:00 | , line 3: stock_delta is out of range: \"1000000000001\"; it must be from -1000000000000 to 1000000000000",
                "S,EIRE,-1000000000001,2011-01-10T10:36:00| , line 3: stock_delta is out of range: \"-1000000000001\"; it must be from -1000000000000 to 1000000000000",
                "S,EIRE,1,yesterday                       | , line 3: ts is not a time like 2010-12-01T08:26:00:"
                        + " \"yesterday\"",
                ",EIRE,1,2011-01-10T10:36:00              | , line 3: sku is missing in \",EIRE,1,2011-01-10T10:36:00\"; fill it in, or delete the row if it has totals or notes",
                "Total,,7,                                | , line 3: region is missing in \"Total,,7,\"; fill it in, or delete the row if it has totals or notes",
                "5.01E+12,EIRE,1,2011-01-10T10:36:00      | , line 3: sku may have been rounded by a spreadsheet: \"5.01E+12\"; write all its digits",
                "S,EIRE,\"-1,200\",2011-01-10T10:36:00      | , line 3: stock_delta has a thousands separator: \"-1,200\"; write it without a separator",
                "S,EIRE,-1 200,2011-01-10T10:36:00        | , line 3: stock_delta has a thousands separator: \"-1 200\"; write it without a separator",
                "S\t,EIRE,1,2011-01-10T10:36:00           | , line 3: sku contains a control character",
                "S,EIRE,1                                 | , line 3: has 3 fields instead of 4: \"S,EIRE,1\"",
                "S,EIRE,-1,200,2011-01-10T10:36:00        | , line 3: has 5 fields instead of 4: \"S,EIRE,-1,200,2011-01-10T10:36:00\"; write numbers without a thousands separator, and put text with a comma in quotes",
            })
    void malformedLine_isNamedWithItsReason(String line, String expected) throws Exception {
        assertEquals(
                expected, complaint("sku,region,stock_delta,ts\nS,EIRE,1,2011-01-10T10:36:00\n" + line.strip() + "\n"));
    }

    @Test
    void emptyFile_isRefused() throws Exception {
        assertEquals(": is empty; a header line is needed", complaint(""));
        assertEquals(": is empty; a header line is needed", complaint(gzip("")));
    }

    @Test
    void missingColumn_isNamed() throws Exception {
        assertEquals(
                ": has no column stock_delta in its header, line 1, which begins with \"sku, region, ts\"",
                complaint("sku,region,ts\n"));
        assertEquals(": has two columns ts", complaint("sku,region,ts,stock_delta,TS\n"));
    }

    @Test
    void textAfterAClosingQuote_isRefused() throws Exception {
        String complaint = complaint("sku,region,stock_delta,ts\n\"S\"x,EIRE,1,2011-01-10T10:36:00\n");
        assertTrue(complaint.startsWith(": is malformed: "), complaint);
    }

    @Test
    void bytesThatAreNotUtf8_areRefused() throws Exception {
        String file = "sku,region,stock_delta,ts\nS,EIRE,1,2011-01-10\nS,Österreich,1,2011-01-10\n";
        assertEquals(
                ", line 3: is not UTF-8 text; save the file as \"CSV UTF-8\"",
                complaint(file.getBytes(Charset.forName("windows-1252"))));
    }

    @Test
    void timeAsAnInstantPrintsIt_isRead() throws Exception {
        assertEquals(read(withTimes("2010-12-01T08:26")), read(withTimes("2010-12-01T08:26:00Z")));
    }

    @Test
    void damagedGzip_isRefusedWhereverItEnds() throws Exception {
        // Long enough to fill the reader's buffers several times, and random enough to compress badly.
        StringBuilder content = new StringBuilder("sku,region,stock_delta,ts\n");
        IntStream.range(0, 20_000)
                .forEach(row ->
                        content.append(Integer.toHexString(row * 0x9e3779b1)).append(",EIRE,1,2011-01-10T10:36:00\n"));
        byte[] whole = gzip(content.toString());
        for (int length : new int[] {3, 12, whole.length / 2, whole.length - 1}) {
            assertEquals(": is a damaged gzip file", complaint(Arrays.copyOf(whole, length)), "length " + length);
        }
        whole[whole.length / 2] ^= 0x55;
        Path file = file(whole);
        assertThrows(InputException.class, () -> MovementFile.read(file));
    }

    @Test
    void missingFileAndDirectory_areRefused() {
        Path missing = directory.resolve("missing.csv");
        assertEquals(
                missing + ": no such file",
                assertThrows(InputException.class, () -> MovementFile.read(missing))
                        .getMessage());
        assertEquals(
                directory + ": is a directory",
                assertThrows(InputException.class, () -> MovementFile.read(directory))
                        .getMessage());
    }

    @Test
    @Tag("long")
    void recordedData_isReadWhole() throws Exception {
        assertEquals(77_628, GroundTruth.WHOLE.movements().size());
    }
}
