// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.time.Duration;
import java.util.Objects;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link YRequest}: who the user is, and what the user may do with the document. Immutable.
 *
 * <p>Without {@link #validFor}, a grant ends with the login of its socket. The server closes the socket within 5 seconds after the bearer token
 * of the handshake has expired, and after 15 minutes at most. The provider connects again, and sends the edits that the server lacks.
 */
public final class YGrant {

    private static final YGrant NONE = none("no access to this document");
    private static final Duration DECADE = Duration.ofDays(3_650);

    private final YAccess access;
    private final String user;
    private final @Nullable Duration validity;
    private final String reason;

    private YGrant(YAccess access, String user, @Nullable Duration validity, String reason) {
        this.reason = Objects.requireNonNull(reason, "reason");
        this.access = access;
        this.user = Objects.requireNonNull(user, "user");
        this.validity = validity;
    }

    /**
     * Lets a user read and edit.
     *
     * @param user the author of the edits in the history of the space
     */
    public static YGrant write(String user) {
        return new YGrant(YAccess.WRITE, user, null, "");
    }

    /** Lets a user read, and be seen by the others. */
    public static YGrant read(String user) {
        return new YGrant(YAccess.READ, user, null, "");
    }

    /** Refuses the request. */
    public static YGrant none() {
        return NONE;
    }

    /**
     * Refuses the request, and tells the page why.
     *
     * @param reason Hocuspocus passes it to {@code onAuthenticationFailed}; y-websocket gets its first 120 bytes in the event
     *     {@code connection-close}
     */
    public static YGrant none(String reason) {
        return new YGrant(YAccess.NONE, "", null, reason);
    }

    /**
     * Returns a grant that ends, as a token does. A Hocuspocus provider is asked for a new token shortly before; y-websocket has to reconnect.
     *
     * <p>The grant may outlast the login of its socket. But the principal of the handshake cannot renew it after that login has ended: unless the
     * access function reads a {@linkplain YRequest#token token} that the page has sent, the provider then has to reconnect too.
     *
     * <p>A large message that is on its way when the grant ends may finish, until 15 minutes after the grant was given. The page gets no new
     * content meanwhile, and then has to reconnect.
     *
     * @param time how long it lasts; zero or less refuses the request
     */
    public YGrant validFor(Duration time) {
        if (access == YAccess.NONE) {
            return this;
        } else if (time.isNegative() || time.isZero()) {
            return NONE;
        }
        return new YGrant(access, user, time.compareTo(DECADE) > 0 ? DECADE : time, reason);
    }

    /** {@return what the user may do} */
    public YAccess access() {
        return access;
    }

    /** {@return the name of the user} */
    public String user() {
        return user;
    }

    /** {@return why the request is refused; empty if it is granted} */
    public String reason() {
        return reason;
    }

    @Nullable
    Duration validity() {
        return validity;
    }

    /** Returns the name of the user as a store accepts it; no name may keep its user from editing. */
    String author() {
        StringBuilder author = new StringBuilder();
        user.codePoints()
                .map(each ->
                        Character.isISOControl(each) || Character.getType(each) == Character.SURROGATE ? '?' : each)
                .takeWhile(each -> author.length() + Character.charCount(each) <= Store.MAX_NAME_LENGTH)
                .forEach(author::appendCodePoint);
        return author.isEmpty() ? "anonymous" : author.toString();
    }

    @Override
    public String toString() {
        return access == YAccess.NONE ? "NONE" : access + " as " + author();
    }
}
