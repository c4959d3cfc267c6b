// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A program whose record has a declared history and is a document, on any version of the library. */
public interface AnyJobs {

    /** Writes one of the program's jobs, by its number. */
    void write(String document, int job);

    /** Returns the job as a record. */
    String record(String document);

    /** Returns the plain values of the job. */
    String plain(String document);

    /** Returns the renamed register, read by path. */
    String locationByPath(String document);

    void moveByPath(String document, String location);

    /** Adds a visit by path, and returns the renamed counter and the replaced component, read by path. */
    String visitByPath(String document);

    List<byte[]> messages();

    void receive(List<byte[]> messages);
}
