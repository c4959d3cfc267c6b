// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.replica.message.Fingerprint;

/** The fingerprint of the visible content of all objects. It is recomputed only for objects that have changed. */
final class VisibleContent {

    private final long secret;
    private final Consumer<ObjectEntry<?, ?, ?>> counted;
    private final List<ObjectEntry<?, ?, ?>> changed = new ArrayList<>();
    private Fingerprint sum = Fingerprint.ZERO;

    /**
     * Creates the fingerprint of no content.
     *
     * @param secret the key of the fingerprints
     * @param counted receives each changed object when its fingerprint is recomputed
     */
    VisibleContent(long secret, Consumer<ObjectEntry<?, ?, ?>> counted) {
        this.secret = secret;
        this.counted = counted;
    }

    /** Must be called after every change of an object. */
    void changed(ObjectEntry<?, ?, ?> entry) {
        if (entry.markChanged()) {
            changed.add(entry);
        }
    }

    /** Sets the known fingerprint of an object, so that it need not be computed. */
    void count(ObjectEntry<?, ?, ?> entry, Fingerprint fingerprint) {
        sum = sum.plus(entry.count(fingerprint));
    }

    /** Removes an object that is being replaced. */
    void forget(ObjectEntry<?, ?, ?> entry) {
        count(entry, Fingerprint.ZERO);
    }

    Fingerprint fingerprint() {
        for (ObjectEntry<?, ?, ?> entry : changed) {
            if (!entry.isCounted()) {
                sum = sum.plus(entry.recount(secret));
                counted.accept(entry);
            }
        }
        changed.clear();
        return sum;
    }
}
