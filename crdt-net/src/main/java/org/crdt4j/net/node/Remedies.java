// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import org.crdt4j.net.reason.RejectReason;

/** Words what an operator can do about a refusal that is caused by the settings of two nodes. */
final class Remedies {
    private Remedies() {}

    /** Returns a sentence to append to the line about a refusal, with its leading full stop; empty if no setting causes the refusal. */
    static String after(RejectReason reason) {
        return switch (reason) {
            case WRONG_SECRET ->
                ". Give all nodes the same secret, and check it for a blank or a line break at its end";
            case WRONG_CLUSTER -> ". Give all nodes the same name of the cluster, or correct the seeds";
            case UNPROTECTED -> ". Give all nodes the same protection: TLS, a secret or none";
            case WRONG_MAGIC -> ". Check the ports of seeds and health checks, and give all nodes the same protection";
            case BAD_CERTIFICATE -> ". Give each node a valid certificate from an authority that all nodes trust";
            case WRONG_IDENTITY ->
                ". Give each replica a certificate with its name, or set sharedCertificate on all nodes";
            case DUPLICATE_REPLICA ->
                ". Two running nodes have the same replica ID. Stop one, and start it with an empty directory";
            case TOO_LARGE -> ". Give all nodes a messageBytes that is at least the maxMessageBytes of their codecs";
            default -> "";
        };
    }
}
