// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

/** Writes to a collection of the JDK, for which all ways are the same. */
final class FloorWriter implements Writer {

    private Input input = new Input(0);
    private Runnable write = () -> {};

    @Override
    public void open(String type, String way, int size) {
        input = new Input(size);
        write = WrittenType.named(type).floor().open(input);
        write(size);
    }

    @Override
    public void write(int writes) {
        input.repeat(writes, write);
    }
}
