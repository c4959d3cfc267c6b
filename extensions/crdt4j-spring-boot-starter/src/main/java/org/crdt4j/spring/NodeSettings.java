// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;

/**
 * Applies the properties {@code crdt4j.node.*} to a node, and names the property when the node refuses a setting. It shows no value, since a
 * secret may stand under a wrong key.
 */
final class NodeSettings {

    private static final String LISTEN = "crdt4j.node.listen";
    private static final String SECRETS = "crdt4j.node.secrets";
    private static final String BUNDLE = "crdt4j.node.ssl-bundle";
    private static final String PROTECTION =
            "Set " + SECRETS + " to the same 32 random characters at all instances, or set " + BUNDLE
                    + " for TLS. If you trust every process of the network, set crdt4j.node.insecure=true instead";

    private final CrdtProperties.Node settings;

    NodeSettings(CrdtProperties.Node settings) {
        this.settings = settings;
    }

    /** Refuses a text that is not an address. */
    static void checkAddress(String property, String text) {
        using(
                property,
                "For each address in " + property + ", write host:port, such as shop-1:7400, or [ipv6]:port",
                () -> PeerAddress.parse(text));
    }

    private static void using(String property, String remedy, Supplier<?> step) {
        try {
            Object _ = step.get();
        } catch (IllegalArgumentException refusal) {
            throw SettingException.withoutValue("The value of " + property + " cannot be used", remedy);
        }
    }

    GossipNode.Builder builder(Replica replica, ObjectProvider<SslBundles> bundles) {
        PeerAddress listen = PeerAddress.parse(settings.listen());
        GossipNode.Builder builder = GossipNode.builder(replica)
                .listen(listen.host(), listen.port())
                .seeds(settings.seeds())
                .cluster(settings.cluster());
        usingTime(
                "crdt4j.node.close-timeout",
                () -> builder.timers(NodeTimers.standard().withClose(settings.closeTimeout())));
        usingTime("crdt4j.node.retire-after", () -> builder.retireAfter(settings.retireAfter()));
        if (settings.retireManually()) {
            builder.retireManually();
        }
        if (settings.joinOnly() == null) {
            builder.joinOnlyWithDiscovery(); // a registry that cannot be reached looks like one without instances
        } else if (settings.joinOnly()) {
            builder.joinOnly();
        }
        if (settings.advertise() != null) {
            PeerAddress advertised = PeerAddress.parse(settings.advertise());
            builder.advertise(advertised.host(), advertised.port());
        }
        protect(builder, bundles);
        return builder;
    }

    private static void usingTime(String property, Supplier<GossipNode.Builder> step) {
        using(property, "Set " + property + " to a positive time, such as 30s", step);
    }

    private void protect(GossipNode.Builder builder, ObjectProvider<SslBundles> bundles) {
        if (settings.sharedCertificate() != null) {
            builder.sharedCertificate(settings.sharedCertificate());
        }
        if (!settings.secrets().isEmpty()) {
            settings.secrets().forEach(secret -> Placeholders.requireResolved(SECRETS, secret));
            builder.secrets(SettingException.using(
                    SECRETS, "Set " + SECRETS + " to the same 32 random characters at all instances", this::keyRing));
        }
        if (settings.sslBundle() != null) {
            try {
                builder.tls(BundleContext.following(bundles.getObject(), settings.sslBundle()));
            } catch (NoSuchSslBundleException unknown) {
                throw SettingException.withoutValue(
                        "The value of " + BUNDLE + " names no bundle",
                        "Set " + BUNDLE + " to the name of a bundle below spring.ssl.bundle");
            }
        }
        if (settings.insecure()) {
            builder.insecure();
        }
    }

    private KeyRing keyRing() {
        return KeyRing.of(settings.secrets().stream()
                .map(secret -> secret.strip().getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
    }

    /** Starts the node. The settings cannot be checked before, since a customizer may have completed them. */
    GossipNode start(GossipNode.Builder builder) {
        try {
            return builder.start();
        } catch (UncheckedIOException failure) {
            throw SettingException.withoutValue(
                    "The node cannot use the address in " + LISTEN + ": " + reasonOf(failure),
                    "Stop the process that uses this port, or set " + LISTEN
                            + " to an address of this machine with a free port. Port 0 is any free port");
        } catch (IllegalStateException refusal) {
            throw inTermsOfProperties(refusal);
        }
    }

    /* The message of a socket comes from the operating system, such as "Address already in use". Others may have the address. */
    private static String reasonOf(UncheckedIOException failure) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        return cause instanceof SocketException
                ? cause.toString()
                : cause.getClass().getName();
    }

    /* The builder has one type of exception for all these cases, and its messages name its own methods. */
    private IllegalStateException inTermsOfProperties(IllegalStateException refusal) {
        String message = String.valueOf(refusal.getMessage());
        int end = message.indexOf(" is not on the loopback interface");
        if (end >= 0) {
            String subject = describe(message.substring(0, end));
            return refusal.getCause() instanceof UnknownHostException
                    ? new SettingException(
                            subject
                                    + " cannot be resolved, and a node without a secret or TLS may use only the loopback interface",
                            "Check the name of the host. " + PROTECTION,
                            null)
                    : new SettingException(
                            subject + " is not on the loopback interface, and the node has neither a secret nor TLS",
                            PROTECTION,
                            null);
        }
        if (message.startsWith("choose one of")) {
            return new SettingException(
                    "The node has more than one of " + SECRETS + ", " + BUNDLE + " and crdt4j.node.insecure",
                    "Keep one of these settings, in the properties or in a GossipNodeCustomizer",
                    refusal);
        }
        if (message.startsWith("sharedCertificate()")) {
            return new SettingException(
                    "The setting crdt4j.node.shared-certificate needs TLS",
                    "Set " + BUNDLE + ", or leave crdt4j.node.shared-certificate empty",
                    refusal);
        }
        return refusal;
    }

    private String describe(String address) {
        Predicate<String> isIt =
                text -> PeerAddress.parse(text.strip()).toString().equals(address);
        if (isIt.test(settings.listen())) {
            return "The address in " + LISTEN;
        }
        return settings.seeds().stream()
                .filter(isIt)
                .map(seed ->
                        "The address in crdt4j.node.seeds[" + settings.seeds().indexOf(seed) + "]")
                .findFirst()
                .orElse("The address " + address + " in a GossipNodeCustomizer");
    }
}
