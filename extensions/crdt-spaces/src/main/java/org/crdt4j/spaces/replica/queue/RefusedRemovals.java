// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.LinkedHashMap;
import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;

/**
 * What the edits of one object that are set aside or dropped had removed. That content comes back, but the user has made the later edits without
 * seeing it. A clearing would remove it unseen, and the deletion of a document would leave a part of that document. Not thread-safe.
 */
final class RefusedRemovals {

    private final Map<Dot, CausalContext> byEvent = new LinkedHashMap<>();
    private final MutableCausalContext all = new MutableCausalContext();

    /** Records the dots that the edit with an event had taken. A dot stays with the first edit, so that a chain of clearings is kept once. */
    void add(Dot event, CausalContext dots) {
        MutableCausalContext added = new MutableCausalContext();
        dots.forEachInterval((origin, first, last) -> {
            if (!all.covers(origin, first) || all.alikeUntil(origin, first, last) < last) {
                added.addInterval(origin, first, last);
            }
        });
        CausalContext taken = added.snapshot();
        if (!taken.isEmpty()) {
            byEvent.put(event, taken);
            all.addAll(taken);
        }
    }

    /** Lets an edit need the first of them whose content it clears. */
    void share(DeviceEdit edit) {
        if (byEvent.isEmpty()) {
            return;
        }
        CausalContext cleared = edit.cleared();
        boolean[] isShared = {false};
        cleared.forEachInterval((origin, first, last) ->
                isShared[0] |= all.covers(origin, first) || all.alikeUntil(origin, first, last) < last);
        if (isShared[0]) {
            byEvent.entrySet().stream()
                    .filter(each -> !each.getValue().minus(cleared).equals(each.getValue()))
                    .findFirst()
                    .ifPresent(each -> edit.needs(each.getKey()));
        }
    }
}
