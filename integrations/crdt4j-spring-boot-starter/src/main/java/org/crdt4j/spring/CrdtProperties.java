// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the replica and its node. The descriptions below become the metadata that editors show.
 *
 * @param name Name of the replica in logs and metrics. Each instance needs its own with TLS. By default spring.application.name.
 * @param values Classes that are stored as values, by number. The numbers start at 100, are the same at all instances, and never change.
 * @param timeToLive How long the objects with a name prefix stay after their last change, by prefix. Write the prefix in brackets, as in time-to-live[cart/]=30d.
 * @param storage Where the replica keeps its data.
 * @param node How the replica is synchronised with others.
 */
@ConfigurationProperties("crdt4j")
record CrdtProperties(
        @Nullable String name,
        @DefaultValue Map<Integer, Class<?>> values,
        @DefaultValue Map<String, Duration> timeToLive,
        @DefaultValue Storage storage,
        @DefaultValue Node node) {

    /**
     * Where the replica keeps its data.
     *
     * @param directory Directory of the data. Without one the replica is empty after each start, until it has the data of its peers.
     * @param durability What an update survives once it has returned.
     */
    record Storage(
            @Nullable Path directory,
            @DefaultValue("power-loss") Durability durability) {}

    /**
     * How the replica is synchronised with others.
     *
     * @param enabled Whether to start a node.
     * @param listen Address where the node listens, as host:port. Port 0 is any free port.
     * @param advertise Address at which others reach the node, as host:port, if it is not the one where it listens.
     * @param seeds Addresses of other nodes, as host:port. One that answers is enough, and the node's own does no harm.
     * @param cluster Name of the cluster. Nodes of different clusters refuse each other.
     * @param secrets Shared secret of the cluster, at least 16 characters, best 32 random bytes as text. Several, separated by commas, while it is replaced.
     * @param sslBundle Name of the SSL bundle for TLS between nodes.
     * @param insecure Whether to allow addresses beyond this machine without a secret or TLS.
     * @param catchUpTimeout How long the start of the application waits for the data of a peer. Only if there are seeds.
     * @param leave Whether the node leaves the cluster for good when the application ends. By default only without a storage directory.
     */
    record Node(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("127.0.0.1:0") String listen,
            @Nullable String advertise,
            @DefaultValue List<String> seeds,
            @DefaultValue("crdt4j") String cluster,
            @DefaultValue List<String> secrets,
            @Nullable String sslBundle,
            @DefaultValue("false") boolean insecure,
            @DefaultValue("5s") Duration catchUpTimeout,
            @Nullable Boolean leave) {

        /* A wrong address is refused here, since Spring then names the property. */
        Node {
            PeerAddress.parse(listen);
            if (advertise != null) {
                PeerAddress.parse(advertise);
            }
            seeds.forEach(PeerAddress::parse);
        }

        /** Without the secrets. */
        @Override
        public String toString() {
            return "Node[listen=" + listen + ", advertise=" + advertise + ", seeds=" + seeds + ", cluster=" + cluster
                    + "]";
        }
    }
}
