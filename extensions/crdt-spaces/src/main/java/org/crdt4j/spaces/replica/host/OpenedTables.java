// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import org.crdt4j.document.TableClasses;

/** The classes with which an application has opened the tables of its spaces. All handles of the spaces share them. Thread-safe. */
public final class OpenedTables {

    private final TableClasses classes = new TableClasses();

    public TableClasses classes() {
        return classes;
    }
}
