// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

/** Where a job sends the counter of an article. */
interface Results {

    void put(String job, String article, byte[] bytes);
}
