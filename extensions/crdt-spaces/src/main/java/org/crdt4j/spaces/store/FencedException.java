// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

/** A lease has ended, so nothing more may be written with it. Take another, and read each space again. */
public final class FencedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean restored;

    /**
     * Creates the exception.
     *
     * @param restored see {@link #restored()}
     */
    public FencedException(boolean restored) {
        super(
                restored
                        ? "the store was restored, or a standby has replaced it"
                        : "the replica ID was released, or another process has taken it");
        this.restored = restored;
    }

    /**
     * Returns true if the store was restored or replaced by a standby. It may then lack what it had confirmed, and no process gets the replica ID
     * again; but if the lease had expired, another process may have had it before. Otherwise the replica ID has passed on.
     */
    public boolean restored() {
        return restored;
    }
}
