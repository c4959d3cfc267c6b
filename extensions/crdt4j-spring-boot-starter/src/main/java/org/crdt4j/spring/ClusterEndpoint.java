// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.lang.Nullable;

/**
 * Shows the cluster and the objects to an operator, and offers the calls for a member that is gone. It answers with plain maps, which
 * every version of Jackson writes in the same way. Thread-safe.
 */
@WebEndpoint(id = ClusterEndpoint.ID, defaultAccess = Access.READ_ONLY)
class ClusterEndpoint implements AutoCloseable {

    static final String ID = "crdt4j";

    private static final int CONFLICT = 409;
    private static final Duration WAIT_FOR_SIZES = Duration.ofSeconds(1);
    private static final Pattern REPLICA_ID = Pattern.compile("([0-9a-f]{1,16})(?:\\.([0-9]{1,9}))?");

    private final Replica replica;
    private final Supplier<Optional<GossipNode>> node;
    private final LastLink lastLink;
    private final boolean showsNames;
    private final Measurements measurements;

    ClusterEndpoint(Replica replica, Supplier<Optional<GossipNode>> node, LastLink lastLink, boolean showsNames) {
        this.replica = replica;
        this.node = node;
        this.lastLink = lastLink;
        this.showsNames = showsNames;
        measurements = new Measurements(() -> ObjectSizes.of(replica, showsNames), System::nanoTime);
    }

    /** Answers {@code GET /actuator/crdt4j}. */
    @ReadOperation
    public Map<String, Object> report() {
        Map<String, Object> objects = new LinkedHashMap<>(measurements.latest(WAIT_FOR_SIZES));
        objects.put("unreadable", replica.unreadable().size());
        Map<String, Object> report = ClusterReport.of(replica, node.get().orElse(null), lastLink);
        report.put("objects", objects);
        return report;
    }

    /**
     * Answers {@code POST /actuator/crdt4j/retire} and {@code /reclaimRights}. A refusal is a response, since Spring hides the text of an exception.
     *
     * @param alone whether rights may be reclaimed although the node has no peer
     */
    @WriteOperation
    @SuppressWarnings("deprecation") // only this Nullable makes a parameter optional in both Spring Boot 3 and 4
    public WebEndpointResponse<Map<String, Object>> operate(
            @Selector String operation, String id, @Nullable Boolean alone) {
        boolean retires = operation.equals("retire");
        if (!retires && !operation.equals("reclaimRights")) {
            return refusal(WebEndpointResponse.STATUS_NOT_FOUND, "the operations are retire and reclaimRights");
        }
        Matcher parts = REPLICA_ID.matcher(id);
        if (!parts.matches()) {
            return refusal(
                    WebEndpointResponse.STATUS_BAD_REQUEST,
                    "the id is not a replica ID; take it from members or rightHolders of this endpoint, or from the log");
        }
        GoneMember gone = new GoneMember(
                new ReplicaId(
                        Long.parseUnsignedLong(parts.group(1), 16),
                        parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2))),
                replica,
                node.get().orElse(null));
        try {
            return new WebEndpointResponse<>(
                    retires ? gone.retire() : gone.reclaimRights(Boolean.TRUE.equals(alone), showsNames));
        } catch (IllegalArgumentException | IllegalStateException refused) {
            return refusal(CONFLICT, String.valueOf(refused.getMessage()));
        }
    }

    Optional<String> threadFailure() {
        return measurements.threadFailure();
    }

    @Override
    public void close() {
        measurements.close();
    }

    private static WebEndpointResponse<Map<String, Object>> refusal(int status, String reason) {
        return new WebEndpointResponse<>(Map.of("error", reason), status);
    }
}
