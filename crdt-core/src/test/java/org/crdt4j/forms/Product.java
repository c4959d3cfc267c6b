// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import java.io.Serializable;

/** A class of the application. Its hash differs from process to process, and it is no record, which Kryo 4 could not write. */
final class Product implements Serializable {

    private static final long serialVersionUID = 1L;

    private final int number;

    Product() {
        this(0);
    }

    Product(int number) {
        this.number = number;
    }

    public int getNumber() {
        return number;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Product other && number == other.number;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(ProcessHandle.current().pid()) * (number + 1);
    }

    @Override
    public String toString() {
        return "product-" + number;
    }
}
