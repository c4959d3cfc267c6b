// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/** A registration that stays active until it is closed. */
@FunctionalInterface
public interface Subscription extends AutoCloseable {

    /** Ends the subscription. Closing twice has no effect. */
    @Override
    void close();
}
