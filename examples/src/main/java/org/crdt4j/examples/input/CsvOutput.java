// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.input;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes a CSV file so that equal content gives equal bytes: UTF-8, line feeds, and quotes only where required. Spreadsheets execute a cell
 * that begins with {@code =}, {@code +}, {@code -} or {@code @} as a formula, so such a cell gets a leading apostrophe unless it is a
 * number. A spreadsheet that splits lines at semicolons or tabs ignores the quotes of our cells. So text after such a character, or after a
 * line break, gets the apostrophe too.
 */
public final class CsvOutput implements Closeable {

    private static final Pattern BEFORE_A_FORMULA =
            Pattern.compile("^(?=[\t\r])|(?:^|(?<=[;\t\r\n]))(?=[ \"]*+[=+@-])");
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+([.][0-9]+)?");

    private final CsvWriter writer;

    private CsvOutput(CsvWriter writer, String... header) {
        this.writer = writer;
        writer.writeRecord(header);
    }

    /**
     * Creates a file and writes its header.
     *
     * @param file the path; an existing file is replaced
     * @param header the names of its columns
     * @return the writer of its rows; must be closed
     * @throws IOException if it cannot be written
     */
    public static CsvOutput open(Path file, String... header) throws IOException {
        return new CsvOutput(
                CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(file, StandardCharsets.UTF_8), header);
    }

    /**
     * Creates a file in which one column is always quoted, except in the header.
     *
     * @param file the path; an existing file is replaced
     * @param quoted the index of the column
     * @param header the names of its columns
     * @return the writer of its rows; must be closed
     * @throws IOException if it cannot be written
     */
    public static CsvOutput openQuoting(Path file, int quoted, String... header) throws IOException {
        QuoteStrategy quotes = new QuoteStrategy() {
            @Override
            public boolean quoteValue(int line, int column, String value) {
                return line > 1 && column == quoted;
            }
        };
        return new CsvOutput(
                CsvWriter.builder()
                        .lineDelimiter(LineDelimiter.LF)
                        .quoteStrategy(quotes)
                        .build(file, StandardCharsets.UTF_8),
                header);
    }

    /**
     * Writes a row.
     *
     * @param cells its values
     */
    public void writeRecord(String... cells) {
        writeRecord(Arrays.asList(cells));
    }

    /**
     * Writes a row.
     *
     * @param cells its values
     */
    public void writeRecord(List<String> cells) {
        writer.writeRecord(cells.stream().map(CsvOutput::inert).toList());
    }

    private static String inert(String cell) {
        return NUMBER.matcher(cell).matches()
                ? cell
                : BEFORE_A_FORMULA.matcher(cell).replaceAll("'");
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
