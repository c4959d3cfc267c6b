// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.function.Consumer;

/**
 * Application code that receives calls until its subscription is closed; queued calls are then dropped. Two subscriptions of the same code
 * are two recipients. Thread-safe.
 */
final class Recipient<T> {

    private final Consumer<? super T> code;
    private volatile boolean gone;

    Recipient(Consumer<? super T> code) {
        this.code = code;
    }

    void leave() {
        gone = true;
    }

    boolean isGone() {
        return gone;
    }

    void accept(T news) {
        code.accept(news);
    }
}
