// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.UsageException;

/** What the server shares with the application. It signs webhooks and opens the routes. It is no option, since other users can see those. */
final class Secret {

    static final String FILE = "--secret-file";
    static final String VARIABLE = "CRDT_SECRET";

    private static final String BEARER = "Bearer ";
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] key;

    private Secret(String text) {
        key = text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the secret from the file of the option, or else from the environment. */
    static Optional<Secret> find(Options options, Map<String, String> environment) throws UsageException {
        Optional<String> file = options.find(FILE);
        String text = file.isPresent() ? read(file.orElseThrow()) : environment.get(VARIABLE);
        if (text == null) {
            return Optional.empty();
        } else if (!text.strip().matches("[!-~]{16,1000}")) {
            throw new UsageException("the secret in " + file.orElse(VARIABLE)
                    + " needs 16 to 1,000 ASCII characters without spaces: make one with openssl rand -hex 32");
        }
        return Optional.of(new Secret(text.strip()));
    }

    private static String read(String file) throws UsageException {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException unreadable) {
            throw new UsageException(FILE + ": " + file + " cannot be read as text");
        }
    }

    /** Returns the value of the header that signs a body. */
    String signatureOf(byte[] body) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return "sha256=" + HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, missing);
        }
    }

    /** Returns whether an {@code Authorization} header has the secret. The time that this takes says nothing about the secret. */
    boolean isIn(String authorization) {
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                && MessageDigest.isEqual(
                        authorization.substring(BEARER.length()).getBytes(StandardCharsets.UTF_8), key);
    }
}
