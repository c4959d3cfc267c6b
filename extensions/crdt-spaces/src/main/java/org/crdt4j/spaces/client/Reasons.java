// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.spaces.socket.HandshakeRefusedException;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.jspecify.annotations.Nullable;

/** The reasons that a client finds by itself, and the kinds of the failures that it gets. */
final class Reasons {

    static final SyncReason CONNECTING = new SyncReason(Kind.CONNECTING, "the client is connecting");
    static final SyncReason NO_ANSWER = new SyncReason(Kind.NO_NETWORK, "the server does not answer");
    static final SyncReason INTERRUPTED =
            new SyncReason(Kind.OTHER, "the connection was ended because the device has lacked memory");
    static final SyncReason DISCONNECTED = new SyncReason(Kind.NO_NETWORK, "the connection was closed");
    static final SyncReason NO_ACCESS = new SyncReason(Kind.NO_ACCESS, "the user has no access to the space");
    static final SyncReason READ_ONLY = new SyncReason(Kind.READ_ONLY, "the user may only read the space");
    static final SyncReason DELETED = new SyncReason(Kind.DELETED, "it was deleted");
    static final SyncReason RESTORED = new SyncReason(Kind.RESTORED, "the database of the server was restored");
    static final SyncReason RESET = new SyncReason(Kind.RESET, "it was reset");
    static final SyncReason LEFT = new SyncReason(Kind.RESET, "it was deleted from the device");
    static final SyncReason DROPPED_BY_ANOTHER =
            new SyncReason(Kind.RESET, "another program has removed it from the device");
    static final SyncReason OTHER_PROGRAM =
            new SyncReason(Kind.OTHER, "another program on the same store is busy with the unsent changes");
    static final SyncReason CLOSED = new SyncReason(Kind.CLOSED, "the spaces are closed");
    static final SyncReason LATER = new SyncReason(Kind.SERVER_CANNOT_STORE, "the server cannot serve the space now");
    static final SyncReason NOT_STORED =
            new SyncReason(Kind.SERVER_CANNOT_STORE, "the server has not stored the changes");
    static final SyncReason NOT_TAKEN = new SyncReason(Kind.OTHER, "the server has not taken the changes");
    static final SyncReason TOO_SLOW = new SyncReason(Kind.OTHER, "the server has not confirmed the changes in time");
    static final SyncReason STILL_SET_ASIDE =
            new SyncReason(Kind.NO_ACCESS, "changes that were set aside cannot be sent yet");
    static final SyncReason CANNOT_RETURN =
            new SyncReason(Kind.OTHER, "changes that were set aside build on something that the server does not have");
    static final SyncReason TOO_MANY_SPACES = new SyncReason(
            Kind.LIMIT,
            "the client has more spaces than the server allows: call deleteFromDevice() for synchronised ones");

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int MAX_CAUSES = 20;

    private Reasons() {}

    /** Returns the exception for a call that needs open spaces. */
    static IllegalStateException closed() {
        return new IllegalStateException(CLOSED.message() + ": open them again");
    }

    /** Returns the reason for a sentence that a server has sent without a kind. */
    static SyncReason ofServer(String sentence) {
        return new SyncReason(Kind.OTHER, PrintableText.escape(sentence));
    }

    /** Returns the reason for a failed attempt to open a connection. */
    static SyncReason ofDialling(Throwable failure) {
        HandshakeRefusedException refused = find(failure, HandshakeRefusedException.class);
        if (refused != null && (refused.status() == UNAUTHORIZED || refused.status() == FORBIDDEN)) {
            return new SyncReason(Kind.LOGIN_NEEDED, "the token is not accepted: " + refused.getMessage());
        }
        return new SyncReason(Kind.NO_NETWORK, "the server cannot be reached: " + describe(failure));
    }

    /** Returns the reason for a failure of the token supplier. It may have needed the network itself, to renew a token. */
    static SyncReason ofTokenSupplier(Throwable failure) {
        Kind kind = find(failure, IOException.class) == null ? Kind.LOGIN_NEEDED : Kind.NO_NETWORK;
        return new SyncReason(kind, "there is no token: " + describe(failure));
    }

    /** Returns the reason for a failure on the device. */
    static SyncReason ofDevice(Throwable failure, String message) {
        if (find(failure, StoreException.class) != null) {
            return new SyncReason(Kind.DEVICE_FULL, message);
        }
        boolean isAboutClasses = find(failure, IncompatibleTypeException.class) != null;
        return new SyncReason(isAboutClasses ? Kind.CONFLICTING_CLASSES : Kind.OTHER, message);
    }

    private static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
            cause = cause.getCause();
        }
        return null;
    }

    private static String describe(Throwable failure) {
        return String.valueOf(
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure);
    }
}
