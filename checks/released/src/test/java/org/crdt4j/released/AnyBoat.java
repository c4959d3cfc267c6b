// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A replica with one record, on a release or on today's classes. */
public interface AnyBoat {

    /** The number of different edits. */
    int EDITS = 9;

    /** Opens a new replica. */
    void open(int id);

    void create();

    /** Makes one of the edits if the record is found, with values that contain a number. */
    void edit(int edit, int number);

    void delete();

    List<byte[]> messages();

    void receive(List<byte[]> messages);

    /** Returns the record or "absent", whether the document exists, and its JSON. */
    List<String> shown();
}
