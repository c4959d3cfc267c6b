// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.IOException;
import org.crdt4j.testkit.proxy.FaultProxy;
import org.crdt4j.testkit.proxy.FrameFaults;

/** The way from a server to the database, or from a client to a server. It can be broken in several ways. */
public final class Link implements AutoCloseable {
    private final FaultProxy proxy;

    Link() throws IOException {
        proxy = FaultProxy.listen(FrameFaults.NONE);
    }

    String address() {
        return proxy.address();
    }

    /** Sends new connections to an address. Open ones stay where they are. */
    public void leadTo(String address) {
        proxy.forwardTo(address);
    }

    /** Breaks the open connections, which both ends notice. */
    public void reset() {
        proxy.reset();
    }

    /** Lets requests through, and loses their answers. */
    public void loseAnswers() {
        proxy.cut(FaultProxy.Direction.FROM_NODE);
    }

    /** Loses all data, which neither end notices. */
    public void silence() {
        loseAnswers();
        proxy.cut(FaultProxy.Direction.TO_NODE);
    }

    /** Limits the bytes per second. */
    public void slowDown(long bytesPerSecond) {
        proxy.limit(bytesPerSecond);
    }

    /** Ends all faults. The connections are broken first, so that none goes on after a gap in its data. */
    public void repair() {
        proxy.reset();
        proxy.limit(Long.MAX_VALUE);
        proxy.heal();
    }

    @Override
    public void close() {
        proxy.close();
    }
}
