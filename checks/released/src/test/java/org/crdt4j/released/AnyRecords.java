// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.Map;

/** Three replicas of one document, on a release or on today's classes. */
public interface AnyRecords {

    /** Opens new replicas, which all have the first instance of a model. */
    void begin(String model);

    /**
     * Performs one {@link RecordStep}, and returns what its replica then shows. The keys are {@code outcome}, and {@code find}, {@code read}
     * and {@code json} followed by each path in these.
     */
    Map<String, String> perform(String action, int replica, String path, int number);
}
