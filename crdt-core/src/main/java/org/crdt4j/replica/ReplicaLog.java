// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.host.ReplicaHost;
import org.crdt4j.replica.host.Serving;

/**
 * The access of 0.3.0 to the log of a replica. Thread-safe.
 *
 * @deprecated Applications need none of it. The modules of the library use {@code ReplicaHost}, to which this class forwards.
 */
@Deprecated(since = "0.5.0")
@InternalApi
public final class ReplicaLog {

    /**
     * What a client lacks.
     *
     * @param messages the changes
     * @param version exactly the events that the client has of this replica once it has received the messages
     */
    @InternalApi
    public record Download(List<byte[]> messages, VersionVector version) {}

    private final ReplicaHost host;

    private ReplicaLog(Replica replica) {
        host = ReplicaHost.of(replica);
    }

    /** Returns the log of a replica. It has no state, and need not be kept. */
    public static ReplicaLog of(Replica replica) {
        return new ReplicaLog(replica);
    }

    /** Returns how long a silent replica holds up compaction with some settings; empty if they switch it off. */
    public static Optional<Duration> compactionPatience(ReplicaBuilder settings) {
        return settings.compactsAutomatically
                ? Optional.of(Duration.ofMillis(settings.patienceMillis))
                : Optional.empty();
    }

    /** Forwards to {@code SharedLog.join}. */
    public List<byte[]> join(List<byte[]> messages) {
        return host.log().join(messages);
    }

    /** Forwards to {@code SharedLog.imported}. */
    public void imported(VersionVector before) {
        host.log().imported(before);
    }

    /** Forwards to {@code SharedLog.setLineage}. */
    public void setLineage(int number) {
        host.log().setLineage(number);
    }

    /** Forwards to {@code SharedLog.messagesOf}. */
    public Iterator<byte[]> messagesOf(Predicate<String> names) {
        return host.log().messagesOf(names);
    }

    /** Forwards to {@code SharedLog.objectsIn}. */
    public Set<String> objectsIn(List<byte[]> messages) {
        return host.log().objectsIn(messages);
    }

    /** Forwards to {@code SharedLog.replay}. */
    public void replay(List<byte[]> messages) {
        host.log().replay(messages);
    }

    /** Forwards to {@code SharedLog.replayOne}. */
    public Reaction replayOne(byte[] message) {
        return host.log().replayOne(message);
    }

    /** Forwards to {@code SharedLog.importOne}. */
    public Reaction importOne(byte[] message) {
        return host.log().importOne(message);
    }

    /** Forwards to {@code Housekeeping.heap}. */
    public long heap() {
        return host.housekeeping().heap();
    }

    /** Forwards to {@code Sending.upload}. */
    public List<byte[]> upload(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        return host.sending().upload(seen, maxBytes, wholeBytes, stored);
    }

    /** Forwards to {@code Sending.upload}. */
    public List<byte[]> upload(VersionVector seen, int maxBytes) {
        return host.sending().upload(seen, maxBytes);
    }

    /** Forwards to {@code Serving.receiveWhole}. */
    public List<byte[]> receiveWhole(List<byte[]> messages, Predicate<ReplicaId> mayWrite) {
        return host.serving().receiveWhole(messages, mayWrite);
    }

    /** Forwards to {@code Serving.receiveWhole}. */
    public List<byte[]> receiveWhole(List<byte[]> messages, Predicate<ReplicaId> mayWrite, Consumer<List<byte[]>> log) {
        return host.serving().receiveWhole(messages, mayWrite, log);
    }

    /** Forwards to {@code Serving.lastEventsIn}. */
    public VersionVector lastEventsIn(List<byte[]> upload) {
        return host.serving().lastEventsIn(upload);
    }

    /** Forwards to {@code Serving.download}. */
    public Download download(VersionVector seen) {
        Serving.Download download = host.serving().download(seen);
        return new Download(download.messages(), download.version());
    }

    /** Forwards to {@code Past.changesUntil}. */
    public List<ObjectChange<?>> changesUntil(Replica other) {
        return host.past().changesUntil(other);
    }

    /** Forwards to {@code Past.withoutWayBack}. */
    public List<String> withoutWayBack(Predicate<String> names) {
        return host.past().withoutWayBack(names);
    }

    /** Forwards to {@code Past.restore}. */
    public void restore(Replica earlier, Predicate<String> names) {
        host.past().restore(earlier, names);
    }

    /** Forwards to {@code Past.removeTraces}. */
    public void removeTraces() {
        host.past().removeTraces();
    }
}
