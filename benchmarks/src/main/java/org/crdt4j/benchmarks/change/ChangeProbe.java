// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;

/** Counts the bytes of W13: what a peer that is behind, and a new one, are sent, and what an edit of a record allocates. */
public final class ChangeProbe {

    private static final int CHARACTERS = 300_000;
    private static final int ORDERS = 1_000;
    private static final int ITEMS = 5_000;

    private ChangeProbe() {}

    /** Writes the results to the file that the first argument names. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Files.writeString(
                Path.of(arguments[0]), count(CHARACTERS, ORDERS, ITEMS).toString());
    }

    static JsonArray count(int characters, int orders, int items) throws IOException, ReflectiveOperationException {
        JsonArray entries = new JsonArray();
        for (Release release : Release.values()) {
            String name = release.name();
            long keystroke = release.changes().bytesOfKeystroke(characters);
            long newcomer = release.changes().bytesForNewcomer(orders, true);
            long data = release.changes().bytesForNewcomer(orders, false);
            entries.add(Results.entry(Measure.CHANGE_KEYSTROKE_BYTES, characters, name, keystroke));
            entries.add(Results.entry(Measure.CHANGE_NEWCOMER_BYTES, orders, name, newcomer));
            entries.add(Results.entry(Measure.CHANGE_DATA_BYTES, orders, name, data));
        }
        RecordCosts costs = RecordCosts.of(items);
        entries.add(Results.entry(Measure.CHANGE_RECORD_EDIT_BYTES, items, Release.OURS.name(), costs.edit()));
        entries.add(Results.entry(Measure.CHANGE_RECORD_READ_BYTES, items, Release.OURS.name(), costs.read()));
        return entries;
    }
}
