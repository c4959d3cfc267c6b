// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.internal.Thresholds;
import org.crdt4j.replica.Storage;

/** The records between the objects of a snapshot, which are replayed after all objects. A few wait in memory; many are read a second time. */
final class RecordsInSnapshot {

    private static final int MAX_HELD_BYTES = Thresholds.of(1 << 20);

    private final List<byte[]> held = new ArrayList<>();
    private long bytes;

    void add(byte[] record) {
        bytes += Checkpoint.PART_HEADER_BYTES + record.length;
        held.add(record);
        if (bytes > MAX_HELD_BYTES) {
            held.clear();
        }
    }

    long bytes() {
        return bytes;
    }

    void forEach(Storage storage, Consumer<byte[]> reader) {
        if (bytes <= MAX_HELD_BYTES) {
            held.forEach(reader);
            return;
        }
        try (SnapshotReader snapshot = SnapshotReader.open(storage).orElseThrow()) {
            for (int kind = snapshot.next(); kind != Checkpoint.END; kind = snapshot.next()) {
                if (kind == Checkpoint.RECORD) {
                    reader.accept(snapshot.part());
                } else {
                    snapshot.skip();
                }
            }
        }
    }
}
