// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.input;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The place of the header in a CSV file. Titles and comments may stand above it, so it is the first line that names the most of the
 * wanted columns.
 *
 * @param linesAbove the lines before it
 * @param separator the character between its fields
 */
record Header(List<String> linesAbove, char separator) {

    private static final String SEPARATORS = ",;\t";
    private static final int SEARCHED_LINES = 100;
    private static final int SEARCHED_CHARACTERS = 1 << 16;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s_\\-\\ufeff]");

    /** Finds the header, and moves the reader to its start. */
    static Header find(BufferedReader reader, OptionalInt declaredSeparator, List<String> columns) throws IOException {
        List<String> lines = peek(reader).lines().limit(SEARCHED_LINES).toList();
        String separators =
                declaredSeparator.isPresent() ? Character.toString(declaredSeparator.getAsInt()) : SEPARATORS;
        Header best = new Header(List.of(), separators.charAt(0));
        long mostFound = 0;
        for (int line = 0; line < lines.size(); line++) {
            for (int index = 0; index < separators.length(); index++) {
                char separator = separators.charAt(index);
                List<String> keys = fields(lines.get(line), separator).stream()
                        .map(Header::key)
                        .toList();
                long found =
                        columns.stream().map(Header::key).filter(keys::contains).count();
                if (found > mostFound) {
                    best = new Header(lines.subList(0, line), separator);
                    mostFound = found;
                }
            }
        }
        for (int line = 0; line < best.linesAbove.size(); line++) {
            reader.readLine();
        }
        return best;
    }

    /** Returns the form in which names of columns are compared, so that {@code Stock Delta} is {@code stock_delta}. */
    static String key(String column) {
        return BETWEEN_WORDS.matcher(CsvText.tidy(column)).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Returns the number of the first line above the header that looks like data: it has as many fields, and most are filled. */
    OptionalInt rowAbove(int width) throws IOException {
        for (int line = 0; line < linesAbove.size(); line++) {
            List<String> fields = fields(linesAbove.get(line), separator);
            long filled = fields.stream().filter(field -> !field.isBlank()).count();
            if (fields.size() == width
                    && filled > width / 2
                    && !key(fields.get(0)).startsWith("#")) {
                return OptionalInt.of(line + 1);
            }
        }
        return OptionalInt.empty();
    }

    private static String peek(BufferedReader reader) throws IOException {
        StringBuilder start = new StringBuilder();
        reader.mark(SEARCHED_CHARACTERS + 1);
        for (int character = reader.read(); character >= 0; character = reader.read()) {
            if (start.append((char) character).length() == SEARCHED_CHARACTERS) {
                break;
            }
        }
        reader.reset();
        return start.toString();
    }

    private static List<String> fields(String line, char separator) throws IOException {
        try (var records = CsvReader.builder().fieldSeparator(separator).ofCsvRecord(line.replace("\ufeff", ""))) {
            return records.stream()
                    .flatMap(record -> record.getFields().stream())
                    .toList();
        } catch (CsvParseException notCsv) { // a title may have any quotes
            return List.of(line);
        }
    }
}
