// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.crdt4j.net.security.SecretHandshake;

/**
 * The shared secrets of a node. Two nodes can connect if they have a secret in common. To replace a secret without interruption, add the
 * new one on every node, then remove the old one on every node. Thread-safe.
 *
 * <p>A secret must be random, preferably 32 bytes from {@link java.security.SecureRandom}; a password will not do, because it can be
 * guessed. Changes apply to new connections. Existing links keep the keys that they have derived.
 */
public final class KeyRing {
    /** The fewest bytes of a secret. */
    public static final int SHORTEST = 16;

    /** A variable as Spring, a shell, Kubernetes or a template writes it. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{[ -~]+}|\\$\\([ -~]+\\)|\\$[A-Z_]+|\\{\\{[ -~]+}}");

    private final List<byte[]> secrets = new ArrayList<>();

    private KeyRing() {}

    /**
     * Creates a key ring.
     *
     * @param secrets from 1 to 8 secrets, each of at least {@value #SHORTEST} bytes; copied
     */
    public static KeyRing of(byte[]... secrets) {
        KeyRing ring = new KeyRing();
        for (byte[] secret : secrets) {
            ring.add(secret);
        }
        if (ring.secrets.isEmpty()) {
            throw new IllegalArgumentException("a ring needs at least one secret");
        }
        return ring;
    }

    /**
     * Adds a secret; does nothing if it is present.
     *
     * @param secret at least {@value #SHORTEST} bytes; copied
     * @throws IllegalStateException if there are 8 already
     */
    public synchronized void add(byte[] secret) {
        if (secret.length < SHORTEST) {
            throw new IllegalArgumentException(
                    "a secret of " + secret.length + " bytes can be guessed; use 32 random bytes");
        }
        if (indexOf(secret) >= 0) {
            return;
        }
        if (secrets.size() >= SecretHandshake.MAX_SECRETS) {
            throw new IllegalStateException(
                    "a ring holds at most " + SecretHandshake.MAX_SECRETS + " secrets; remove one");
        }
        secrets.add(secret.clone());
        warnOfPlaceholder(secret);
    }

    private static void warnOfPlaceholder(byte[] secret) {
        boolean mayBeOne = secret[0] == '$' || secret[0] == '{'; // other secrets are not copied into a string
        if (mayBeOne
                && PLACEHOLDER
                        .matcher(new String(secret, StandardCharsets.US_ASCII).strip())
                        .matches()) {
            System.getLogger("org.crdt4j.net")
                    .log(
                            Level.WARNING,
                            "a secret looks like a placeholder that was not replaced, so others can guess it."
                                    + " Set its variable at all nodes, for example to the output of \"openssl rand -hex 32\"");
        }
    }

    /**
     * Removes a secret; does nothing if it is absent.
     *
     * @throws IllegalStateException if it is the only one
     */
    public synchronized void remove(byte[] secret) {
        int index = indexOf(secret);
        if (index >= 0 && secrets.size() == 1) {
            throw new IllegalStateException("the last secret cannot be removed; add another one first");
        }
        if (index >= 0) {
            secrets.remove(index);
        }
    }

    private int indexOf(byte[] secret) {
        for (int i = 0; i < secrets.size(); i++) {
            if (MessageDigest.isEqual(secrets.get(i), secret)) {
                return i;
            }
        }
        return -1;
    }

    synchronized List<byte[]> secrets() {
        return List.copyOf(secrets);
    }

    /** Returns the number of secrets, never the secrets themselves. */
    @Override
    public synchronized String toString() {
        return secrets.size() + (secrets.size() == 1 ? " secret" : " secrets");
    }
}
