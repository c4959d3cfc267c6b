// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Map;

/** A replica of today's version or of a released one that runs {@linkplain Workload workloads}, with a listener on every object. */
public interface AnyWorker {

    /** Opens it in memory, with the workloads of these class names. */
    void open(int number, List<String> workloads);

    /** Makes each object large. */
    void fill();

    /** Makes random changes, some of them in transactions. */
    void change(long seed, int changes);

    /** Makes one random change of this object. */
    void change(long seed, String object);

    byte[] digest();

    /** Receives a message, and returns the replies. */
    List<byte[]> receive(byte[] message);

    /** Returns what was pushed since the last call. */
    List<byte[]> pushes();

    String version();

    List<byte[]> deltasSince(String version);

    /** Compacts the objects; every replica must have the version of this one. */
    boolean compact();

    /** Returns a message that compares the values of all objects; from 0.2.0 on. */
    byte[] audit();

    /** Returns the values as text, by the name of the object, and checks that listeners have built the same values. */
    Map<String, String> values();

    /** Returns the encoded states in hexadecimal, by the name of the object. */
    Map<String, String> states();

    /** Returns the {@linkplain Workload#effectOf effect} of the changes that listeners have received, by the name of the object. */
    Map<String, String> heard();
}
