// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.input;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Reads a CSV file, plain or gzipped, with a header line and at least the requested columns. Variants that spreadsheets write are accepted:
 * semicolons or tabs, a first line that names the separator, UTF-16 with a byte-order mark, titles and comments above the
 * header, empty rows, capitals and spaces in the names of columns, and spaces around values. Ambiguous values are refused with their line.
 */
public final class CsvInput {

    private static final int LONGEST_QUOTE = 40;
    private static final Pattern WHOLE = Pattern.compile("([+-]?[0-9]+)(?:[.](0+))?");
    private static final Pattern SCIENTIFIC = Pattern.compile("[+-]?[0-9]([.][0-9]{1,30})?[Ee][+-]?[0-9]{1,2}");
    private static final Pattern GROUPED = Pattern.compile("[+-]?[0-9]{1,3}([,.' \u202f][0-9]{3})+([.,]0+)?");
    private static final Pattern ROUNDED = Pattern.compile("[0-9][.,][0-9]+E[+][0-9]{2}");
    private static final Pattern DEGREES = Pattern.compile("-?[0-9]{1,3}([.][0-9]{1,20})?");

    private final String name;

    /** Whether numbers may have decimal commas; true if fields are not separated by commas. */
    private final boolean hasDecimalCommas;

    private final Header header;
    private final int linesBefore;
    private final Map<String, Integer> columns = new HashMap<>();
    private final Map<String, String> words = new HashMap<>();

    private CsvInput(String name, Header header, boolean declaresSeparator) {
        this.name = name;
        this.header = header;
        hasDecimalCommas = header.separator() != ',';
        linesBefore = header.linesAbove().size() + (declaresSeparator ? 1 : 0);
    }

    /**
     * Reads a file.
     *
     * @param columns the columns that it must have
     * @return its rows in order
     * @throws InputException if it is missing, unreadable or malformed
     */
    public static List<Row> read(Path file, String... columns) throws InputException {
        if (Files.isDirectory(file)) {
            throw new InputException(file + ": is a directory");
        }
        if (!Files.exists(file)) {
            throw new InputException(file + ": no such file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString(), columns);
        } catch (AccessDeniedException e) {
            throw new InputException(file + ": no permission to read it");
        } catch (IOException e) {
            throw new InputException(file + ": cannot be read: " + e.getMessage());
        }
    }

    /**
     * Reads a stream.
     *
     * @param in the bytes; stays open
     * @param name its name for error messages
     * @param columns the columns that it must have
     * @return its rows in order
     * @throws InputException if it is malformed
     * @throws IOException if it cannot be read
     */
    public static List<Row> read(InputStream in, String name, String... columns) throws InputException, IOException {
        try {
            BufferedReader reader = CsvText.open(in, name);
            OptionalInt declared = CsvText.declaredSeparator(reader);
            Header header = Header.find(reader, declared, List.of(columns));
            CsvReader.CsvReaderBuilder csv = CsvReader.builder().fieldSeparator(header.separator());
            // The number of fields is checked below, where the message can name the line.
            csv.missingFieldStrategy(FieldMismatchStrategy.IGNORE).extraFieldStrategy(FieldMismatchStrategy.IGNORE);
            return new CsvInput(name, header, declared.isPresent())
                    .rows(csv.ofCsvRecord(reader).iterator(), columns);
        } catch (ZipException | EOFException e) {
            throw new InputException(name + ": is a damaged gzip file");
        }
    }

    private List<Row> rows(Iterator<CsvRecord> records, String[] wanted) throws InputException, IOException {
        List<Row> rows = new ArrayList<>();
        try {
            if (!records.hasNext()) {
                throw new InputException(name + ": is empty; a header line is needed");
            }
            int width = readHeader(decoded(records.next()), wanted);
            while (records.hasNext()) {
                CsvRecord record = decoded(records.next());
                if (record.getFields().stream()
                        .allMatch(field -> CsvText.tidy(field).isEmpty())) {
                    continue;
                }
                Row row = new Row(this, record.getStartingLineNumber() + linesBefore, record.getFields());
                if (record.getFieldCount() != width) {
                    throw row.complaintAboutFields(width);
                }
                rows.add(row);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new InputException(name + ": is malformed: " + oneLine(e));
        }
        if (rows.isEmpty()) {
            throw new InputException(name + ": is empty; there are no rows after the header");
        }
        return rows;
    }

    private CsvRecord decoded(CsvRecord record) throws InputException {
        if (record.getFields().stream().anyMatch(field -> field.indexOf(CsvText.INVALID) >= 0)) {
            throw new InputException(name + ", line " + (record.getStartingLineNumber() + linesBefore)
                    + ": is not UTF-8 text; save the file as \"CSV UTF-8\"");
        }
        return record;
    }

    private static String oneLine(Exception e) {
        String reason = String.valueOf(
                e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
        return reason.lines().findFirst().orElse("");
    }

    private int readHeader(CsvRecord record, String[] wanted) throws InputException, IOException {
        List<String> keys = record.getFields().stream().map(Header::key).toList();
        for (String column : wanted) {
            int index = keys.indexOf(Header.key(column));
            if (index < 0) {
                throw new InputException(
                        name + ": has no column " + column + " in its header, line " + (linesBefore + 1)
                                + ", which begins with " + Row.shown(String.join(", ", record.getFields())));
            }
            if (index != keys.lastIndexOf(Header.key(column))) {
                throw new InputException(name + ": has two columns " + column);
            }
            columns.put(column, index);
        }
        OptionalInt above = header.rowAbove(keys.size());
        if (above.isPresent()) {
            int line = linesBefore - header.linesAbove().size() + above.getAsInt();
            throw new InputException(name + ", line " + line + ": looks like a row, but stands above the header;"
                    + " move it down, or begin it with #");
        }
        return keys.size();
    }

    /** A row of the file. */
    public static final class Row {
        private final CsvInput file;
        private final long line;
        private final List<String> fields;

        Row(CsvInput file, long line, List<String> fields) {
            this.file = file;
            this.line = line;
            this.fields = fields;
        }

        /**
         * Returns a field without the spaces around it.
         *
         * @param column one of the requested columns
         * @return the text, possibly empty
         */
        public String text(String column) {
            return CsvText.tidy(fields.get(Objects.requireNonNull(file.columns.get(column), column)));
        }

        /**
         * Returns a field that is used in names of objects and in messages between processes.
         *
         * @param column one of the requested columns
         * @return the text; equal texts are the same object
         * @throws InputException if it is blank or contains a control character
         */
        public String word(String column) throws InputException {
            String word = text(column);
            if (word.isBlank()) {
                throw complaint(column + " is missing in " + shown()
                        + "; fill it in, or delete the row if it has totals or notes");
            }
            if (word.chars().anyMatch(Character::isISOControl)) {
                throw complaint(column + " contains a control character");
            }
            if (ROUNDED.matcher(word).matches()) {
                throw complaintAboutRounding(column);
            }
            String known = file.words.putIfAbsent(word, word);
            return known == null ? word : known;
        }

        /**
         * Returns a field as a whole number.
         *
         * @param column one of the requested columns
         * @param least the smallest valid number
         * @param most the greatest valid number
         * @throws InputException if it is not a whole number, or out of range
         */
        public long number(String column, long least, long most) throws InputException {
            String text = text(column);
            Matcher whole = WHOLE.matcher(plain(column));
            if (whole.matches() && whole.group(2) != null && whole.group(2).length() == 3) {
                throw complaint(column + " is ambiguous; it may have a thousands separator: " + shown(text)
                        + "; write it without a separator");
            }
            try {
                long number = Long.parseLong(whole.matches() ? whole.group(1) : text);
                if (number < least || number > most) {
                    throw complaint(
                            column + " is out of range: " + shown(text) + "; it must be from " + least + " to " + most);
                }
                return number;
            } catch (NumberFormatException e) {
                throw complaint(
                        GROUPED.matcher(plain(column)).matches()
                                ? column + " has a thousands separator: " + shown(text)
                                        + "; write it without a separator"
                                : column + " is not a whole number: " + shown(text));
            }
        }

        /** Returns a number with a decimal point, an ASCII minus and no exponent; any other text is left for the caller to refuse. */
        private String plain(String column) throws InputException {
            String text = text(column).replace('\u2212', '-');
            text = file.hasDecimalCommas ? text.replace(',', '.') : text;
            if (!SCIENTIFIC.matcher(text).matches()) {
                return text;
            }
            BigDecimal number = new BigDecimal(text);
            if (number.scale() < 0) {
                throw complaintAboutRounding(column);
            }
            return number.stripTrailingZeros().toPlainString();
        }

        /**
         * Returns a field as an angle.
         *
         * @param column one of the requested columns
         * @param most the greatest valid absolute value
         * @return the text: a number with a decimal point, such as {@code -97.74}
         * @throws InputException if it is not such a number, or out of range
         */
        public String degrees(String column, int most) throws InputException {
            String text = plain(column);
            if (!DEGREES.matcher(text).matches()) {
                throw complaint(column + " is not a number of degrees like 30.25: " + shown(text));
            }
            if (Math.abs(Double.parseDouble(text)) > most) {
                throw complaint(column + " is out of range: " + shown(text));
            }
            return text;
        }

        private InputException complaintAboutRounding(String column) {
            return complaint(column + " may have been rounded by a spreadsheet: " + shown(text(column))
                    + "; write all its digits");
        }

        private InputException complaintAboutFields(int width) {
            String count =
                    "has " + fields.size() + (fields.size() == 1 ? " field" : " fields") + " instead of " + width;
            String advice = fields.size() > width && !file.hasDecimalCommas
                    ? "; write numbers without a thousands separator, and put text with a comma in quotes"
                    : "";
            return complaint(count + ": " + shown() + advice);
        }

        private String shown() {
            return shown(String.join(String.valueOf(file.header.separator()), fields));
        }

        /** Quotes text of the file for an error message. */
        public static String shown(String text) {
            String start = text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text;
            return '"' + start.replaceAll("\\p{Cntrl}", " ") + '"';
        }

        /**
         * Creates an exception about this row.
         *
         * @param what the mistake
         * @return the exception, with the names of the file and the line
         */
        public InputException complaint(String what) {
            return new InputException(file.name + ", line " + line + ": " + what);
        }
    }
}
