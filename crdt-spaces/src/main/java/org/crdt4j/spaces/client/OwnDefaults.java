// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.initial.Claims;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Capability;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** What the initial content that was written on a device changes in its rounds. */
final class OwnDefaults {

    static final SyncReason OLD_SERVER = new SyncReason(
            SyncReason.Kind.OTHER, "the space has initial content, which needs a server of crdt4j 0.4.0 or later");

    static final SyncReason RIVAL =
            new SyncReason(SyncReason.Kind.OTHER, "the server has got other initial content for an object meanwhile");

    private OwnDefaults() {}

    /** Whether work that was set aside would give an object of a space a second initial content. */
    static boolean hasRival(LoadedSpace loaded, List<byte[]> work) {
        VersionVector present = loaded.replica().version();
        Set<Long> initialised = InitialContent.objectsOf(present);
        List<byte[]> plain = work.stream()
                .filter(message -> message[0] == Codec.FORMAT_VERSION)
                .toList();
        return ReplicaLog.of(loaded.replica()).lastEventsIn(plain).origins().stream()
                .anyMatch(origin -> InitialContent.isContent(origin)
                        && present.get(origin) == 0
                        && initialised.contains(InitialContent.objectOf(origin)));
    }

    /** Applies and stores an answer, and withdraws initial content that came too late. Returns why some of it was not applied, or null. */
    static @Nullable String receive(Client client, LoadedSpace loaded, List<byte[]> answer, VersionVector server) {
        InitialContent initial = InitialContent.of(loaded.replica());
        List<byte[]> doubtful =
                new Claims(client.spaces.deviceStore(), loaded.name()).messagesOf(initial.inDoubt(server));
        if (doubtful.isEmpty()) {
            return loaded.receive(answer);
        }
        return loaded.receive(
                answer,
                (log, reception) -> initial.receive(
                        answer,
                        server,
                        doubtful,
                        origin -> client.device.key().owns(loaded.name(), origin),
                        log::add,
                        reception));
    }

    /** Whether a server has all events of a version, apart from initial content, which a user who may only read keeps on the device. */
    static boolean coversTheRest(VersionVector server, VersionVector version) {
        return version.origins().stream()
                .allMatch(origin -> InitialContent.isInitial(origin) || server.get(origin) >= version.get(origin));
    }

    /** Whether an upload would have initial content that the connected server does not take. */
    static boolean needsNewerServer(Client client, VersionVector server, VersionVector version) {
        return !client.connection.supports(Capability.INITIAL_CONTENT)
                && version.origins().stream()
                        .anyMatch(origin -> InitialContent.isInitial(origin) && server.get(origin) == 0);
    }
}
