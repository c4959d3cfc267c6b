// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.messages.Callback;
import org.crdt4j.processes.messages.Command;

/** A fault with its name. To add one, write a method in one of the groups, and list it in {@link #usual} or {@link #all}. */
public record Fault(String name, Injection injection) {

    /** Causes some trouble, and ends it before returning. */
    public interface Injection {
        void run(Cluster cluster, Choices choices) throws Exception;
    }

    /** Returns the faults of a run that lasts for minutes. */
    public static List<Fault> all() {
        List<Fault> faults = new ArrayList<>(usual());
        faults.add(new Fault("close-in-failover", Shutdowns::closeServerInAFailover));
        return faults;
    }

    /** Returns the faults of a single round in a full build. */
    public static List<Fault> usual() {
        List<Fault> faults = new ArrayList<>(List.of(
                new Fault("kill-server", ProcessFaults::killServer),
                new Fault("close-server", Shutdowns::closeServerInAnOutage),
                new Fault("fence-server", ProcessFaults::fenceServer),
                new Fault("kill-client", ProcessFaults::killClient),
                new Fault("close-client", Shutdowns::closeClient),
                new Fault("suspend", ProcessFaults::suspend),
                new Fault("server-clock", ProcessFaults::setClockOfServer),
                new Fault("client-clock", ProcessFaults::setClockOfClient),
                new Fault("reset-connections", NetworkFaults::resetConnections),
                new Fault("lose-answers", NetworkFaults::loseAnswers),
                new Fault("server-offline", NetworkFaults::takeServerOffline),
                new Fault("client-offline", NetworkFaults::takeClientOffline),
                new Fault("upload-in-parts", NetworkFaults::interruptUploadInParts),
                new Fault("crash-primary", DatabaseFaults::crashPrimary),
                new Fault("crash-standby", DatabaseFaults::crashStandby),
                new Fault("standby-in-pool", DatabaseFaults::putStandbyIntoPool),
                new Fault("failover", DatabaseFaults::failOver),
                new Fault("lossy-failover", DatabaseFaults::failOverAndLoseCommits),
                new Fault("revoke-reading", DataFaults::revokeReading),
                new Fault("revoke-writing", DataFaults::revokeWriting),
                new Fault("delete", DataFaults::delete),
                new Fault("import", DataFaults::importObjects),
                new Fault("restore-file", DataFaults::restoreFile),
                new Fault("refused-value", ClientFaults::refuseValue),
                new Fault("revoked-work", ClientFaults::revokeUnsentWork),
                new Fault("other-user", ClientFaults::changeUser),
                new Fault("old-client", ClientFaults::runOldClient),
                new Fault("orders", Visit::ofToday),
                new Fault("old-orders", Visit::ofRelease),
                new Fault("copy-file", DataFaults::copyFile)));
        for (Callback callback : Callback.values()) {
            faults.add(new Fault(
                    "block-" + callback.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    (cluster, choices) ->
                            choices.of(cluster.servers()).process().call(Command.BLOCK_CALLBACKS, callback)));
        }
        return faults;
    }
}
