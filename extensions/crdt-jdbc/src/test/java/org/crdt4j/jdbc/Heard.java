// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.spaces.store.Store;

/** What a listener has heard, as lines. */
final class Heard implements Store.Listener {
    final List<String> lines = new CopyOnWriteArrayList<>();
    final AtomicInteger beginnings = new AtomicInteger();

    /** Returns when the store is listening. */
    static Heard on(Store store) {
        Heard heard = new Heard();
        store.listen(heard);
        Fixtures.await("the store listens", () -> heard.beginnings.get() > 0);
        return heard;
    }

    void await(String line) {
        Fixtures.await("the listener hears " + line, () -> lines.contains(line));
    }

    @Override
    public void changed(String space, long tag, long writer) {
        lines.add("changed " + space);
    }

    @Override
    public void signalled(String space, byte[] data) {
        lines.add("signal " + space + " " + new String(data, StandardCharsets.UTF_8));
    }

    @Override
    public void listening() {
        beginnings.incrementAndGet();
    }
}
