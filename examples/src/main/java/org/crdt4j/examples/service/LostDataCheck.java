// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.jspecify.annotations.Nullable;

/**
 * Notices an empty replica beside an outbox that has letters. Such a node would neither ship nor refund the paid orders, and
 * would take all articles for sold out. The node must write nothing until the check has passed, so that its next start is
 * checked too. Thread-safe.
 */
final class LostDataCheck {

    private static final Logger LOGGER = System.getLogger(LostDataCheck.class.getName());
    private static final Duration WAIT_FOR_PEER = Duration.ofSeconds(10);

    private final Settings settings;
    private final GossipNode node;
    private final Outbox outbox;
    private boolean hasPassed;
    private boolean hasLoggedWaiting;
    private volatile @Nullable String refusal;

    LostDataCheck(Settings settings, GossipNode node, Outbox outbox) {
        this.settings = settings;
        this.node = node;
        this.outbox = outbox;
        hasPassed = settings.anew() || hasData();
        if (settings.anew() && hasData()) {
            LOGGER.log(
                    Level.WARNING,
                    "this node has data, so remove anew=true, which would hide the loss of its directory");
        }
    }

    /** Returns whether the node may work. It asks the outbox again if that has not answered yet. */
    synchronized boolean passes() {
        if (!hasPassed && refusal == null) {
            try {
                if (outbox.isUsed() && !getsDataFromAPeer()) {
                    reportLoss();
                }
                hasPassed = refusal == null;
            } catch (SQLException failure) {
                hasPassed = !isSingle();
                if (!hasPassed && !hasLoggedWaiting) {
                    hasLoggedWaiting = true;
                    LOGGER.log(
                            Level.WARNING,
                            "this node has no data, and takes no events until the outbox shows that the"
                                    + " shop is new. Start the database, or start once with anew=true: " + failure);
                }
            }
        }
        return hasPassed;
    }

    void throwIfRefused() {
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
    }

    private void reportLoss() {
        String cause = "the outbox has letters, but the directory "
                + settings.directory().toAbsolutePath() + " has no orders and no stock";
        if (isSingle()) {
            refusal = cause + ". Give the node its earlier directory or a backup. If both are lost, first put the"
                    + " stock and the events of the open orders into the inbox, and then start once with anew=true";
            if (hasLoggedWaiting) { // the start is over, so no caller gets an exception
                LOGGER.log(Level.ERROR, refusal);
            }
        } else {
            LOGGER.log(
                    Level.WARNING,
                    cause + ", and no other node has sent any. Start a node that has the data. If none has"
                            + " it, stop all nodes and restore a backup, or paid orders get neither a parcel nor a refund");
        }
    }

    private boolean getsDataFromAPeer() {
        if (!isSingle() || !settings.network().seeds().isEmpty()) {
            node.catchUp(1, WAIT_FOR_PEER).exceptionally(alone -> null).join();
        }
        return hasData();
    }

    private boolean isSingle() {
        return settings.nodes().size() == 1;
    }

    private boolean hasData() {
        return !node.replica().version().isEmpty();
    }
}
