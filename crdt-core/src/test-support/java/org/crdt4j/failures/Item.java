// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.failures;

/** A value of the application whose methods can fail. Many have the same hash code, so that {@code equals} is called too. */
final class Item {

    final int number;

    Item(int number) {
        this.number = number;
    }

    static Item read(Integer number) {
        Fault.pass(Fault.Site.SERIALIZER);
        return new Item(number);
    }

    Integer written() {
        Fault.pass(Fault.Site.SERIALIZER);
        return number;
    }

    @Override
    public boolean equals(Object other) {
        Fault.pass(Fault.Site.EQUALITY);
        return other instanceof Item item && item.number == number;
    }

    @Override
    public int hashCode() {
        Fault.pass(Fault.Site.EQUALITY);
        return number / 2;
    }

    @Override
    public String toString() {
        return "item " + number;
    }
}
