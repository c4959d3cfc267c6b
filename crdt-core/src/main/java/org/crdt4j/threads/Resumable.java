// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

/**
 * A task of some {@link Workers} that has to hear of its own failure. It cannot rely on a handler of its own: if HotSpot lacks the heap to leave
 * compiled code, it drops those frames without running their handlers. The outermost frame of a worker never becomes compiled code.
 */
public interface Resumable extends Runnable {

    /** Takes what has ended a run, on the thread of that run. It must need no heap. */
    void failed(Throwable failure);
}
