// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

/**
 * The state of open spaces, and what they have counted since they were opened.
 *
 * @param loaded spaces in memory
 * @param memory an upper bound for their heap in bytes, see {@link SpacesBuilder#memory}
 * @param unconfirmed spaces with changes that the store has not confirmed yet
 * @param behind loaded spaces with a stored change that is refused here, for example because it exceeds the limits of the codec
 * @param isStoring false if the last commit or renewal of the lease has failed, if none has succeeded for half the lease, and after closing
 * @param loads how often a space was loaded; if this grows as fast as spaces are used, the memory is too small
 * @param commits commits with changes, each for one or more spaces
 * @param snapshots snapshots that this process has stored
 * @param failures failed attempts of background work, which is tried again
 * @param fences how often this process has lost its replica ID
 * @param losses how often unconfirmed changes of a space were dropped, see {@link SpacesBuilder#onLost}, or a failover or a restore has lost
 *     confirmed ones that this process could not store again
 */
public record SpacesStats(
        int loaded,
        long memory,
        int unconfirmed,
        int behind,
        boolean isStoring,
        long loads,
        long commits,
        long snapshots,
        long failures,
        long fences,
        long losses) {}
