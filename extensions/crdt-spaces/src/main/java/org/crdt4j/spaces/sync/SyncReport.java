// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.Optional;

/**
 * A status with what an application needs to act on it, for one space or for {@linkplain DeviceSync all spaces} of a device.
 *
 * @param status what is going on
 * @param reason why the state is {@code OFFLINE}, {@code REFUSED} or {@code DENIED}; otherwise empty
 * @param hasSynced whether the device has ever received the content of the server. Until then, a space that looks empty is only unknown. It
 *     stays true after a restart, and becomes false when the space leaves the device
 * @param setAside the number of pieces of {@linkplain SetAsideWork work that was set aside}. Listeners also get a report when a piece grows
 */
public record SyncReport(SyncStatus status, Optional<SyncReason> reason, boolean hasSynced, int setAside) {

    /** {@return the state of the status} */
    public SyncStatus.State state() {
        return status.state();
    }

    /** {@return whether there is a reason of some kind} */
    public boolean hasReason(SyncReason.Kind kind) {
        return reason.isPresent() && reason.get().kind() == kind;
    }
}
