// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.CountStore.Entry;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/** The format of a {@link CountStore}: its entries, with the events as distances from the latest one. */
final class CountFormat implements WireFormat<CountStore> {

    static final CountFormat INSTANCE = new CountFormat();

    private CountFormat() {}

    @Override
    public void write(CountStore store, WireOutput out) {
        out.writeSize(store.size());
        for (int index = 0; index < store.size(); index++) {
            Entry entry = store.entry(index);
            out.writeDot(entry.origin(), entry.event());
            out.writeSigned(entry.total());
            out.writeCount(entry.event() - entry.birth());
            out.writeCount(entry.resetEvent() == 0 ? 0 : entry.event() - entry.resetEvent() + 1);
            if (entry.resetEvent() != 0 && !entry.isZero()) {
                out.writeSigned(entry.resetTotal());
            }
        }
    }

    @Override
    public CountStore read(WireInput in) {
        int size = in.readSize();
        if (size == 1) {
            return CountStore.of(readEntry(in));
        }
        List<Entry> entries = new ArrayList<>(size);
        for (int index = 0; index < size; index++) {
            Entry entry = readEntry(in);
            if (index > 0 && entries.get(index - 1).origin().compareTo(entry.origin()) >= 0) {
                throw WireInput.corrupt("replicas of a counter that are not ascending");
            }
            entries.add(entry);
        }
        return CountStore.of(entries);
    }

    private static Entry readEntry(WireInput in) {
        return in.readDot((origin, event) -> readEntry(origin, event, in));
    }

    private static Entry readEntry(ReplicaId origin, long event, WireInput in) {
        long total = in.readSigned();
        long sinceBirth = in.readCount();
        long sinceReset = in.readCount() - 1;
        if (sinceBirth >= event || sinceReset > sinceBirth) {
            throw WireInput.corrupt("a counter that counted or was reset before its first event");
        }
        long resetEvent = sinceReset < 0 ? 0 : event - sinceReset;
        long resetTotal = sinceReset < 0 ? 0 : sinceReset == 0 ? total : in.readSigned();
        return new Entry(origin, event - sinceBirth, event, total, resetEvent, resetTotal);
    }
}
