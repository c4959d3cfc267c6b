// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** One message of a WebSocket between a client and a server. */
@SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
public sealed interface Frame {

    /** The version of the protocol. */
    int VERSION = 1;

    /** How many {@link Sync}s may wait for their answers, each for another space. */
    int WINDOW = 32;

    /** The most names in a {@link Watch}. */
    int MAX_NAMES = 1_024;

    /** How many names of a {@link Watch} share a digest. */
    int GROUP = 32;

    /** Stands for the tag of a space about which the client has to ask. */
    long NO_TAG = -1;

    /** The most keys in a {@link Held}. */
    int MAX_HELD = 16_384;

    /** The most names in a {@link Linked}. */
    int MAX_LINKED = 65_536;

    /** The most bytes of a token. */
    int MAX_TOKEN_BYTES = 16 << 10;

    /** The most bytes of the state in a {@link Here}. */
    int MAX_PRESENCE_BYTES = 4 << 10;

    /** In how many spaces a client may be present. */
    int MAX_PRESENCES = 256;

    /** The client's first frame. Of another version, only the number is read. */
    record Hello(int version, DeviceKey key, String token) implements Frame {}

    /** The answer to {@link Renew}. */
    record Token(String token) implements Frame {}

    /** Spaces without unsent changes, and a digest of the tags of each group. {@link Tags} answers it. */
    record Watch(List<String> spaces, List<Long> digests) implements Frame {}

    /**
     * Asks for what the client lacks. {@link State} or {@link Declined} answers it.
     *
     * @param signed null if it is that of the last {@link State} on this connection
     * @param isFresh whether the server has to look into its store first
     * @param has leads from the signed version to that of the client
     * @param upload empty, or one part of what the server lacked in its last {@link State}
     */
    record Sync(String space, @Nullable SignedVersion signed, boolean isFresh, VersionDiff has, byte[] upload)
            implements Frame {}

    /** The blocks that the client has from broken downloads of the space of the next {@link Sync}. */
    record Held(List<Block.Key> keys) implements Frame {}

    /** The client no longer watches a space. */
    record Leave(String space) implements Frame {}

    /** The client's presence in a space; null ends it. */
    record Here(String space, @Nullable Map<String, String> state) implements Frame {}

    /**
     * Asks for the spaces of the user, now and whenever they change. {@link Listed} answers it.
     *
     * @param number greater than that of the previous request, and than 0
     * @param digest of the list that the client has
     */
    record ListSpaces(long number, long digest) implements Frame {}

    /** A part of the difference between the client's list of spaces and the present one. It names the latest request that it answers. */
    record Listed(long request, ListPart part, List<String> names) implements Frame {}

    /** What a {@link Listed} says. */
    enum ListPart {
        /** The following parts begin with an empty list. */
        CLEAR,
        /** The names are not on the list. */
        REMOVED,
        /** The names are on the list. */
        ADDED,
        /** The list is complete. */
        END,
        /** The application does not list spaces. */
        NO_LIST
    }

    /** The answer to {@link Hello}. */
    record Welcome(int maxMessageBytes, long millis) implements Frame {}

    /**
     * The answer to the {@linkplain Capability#announcement announcement} of a client.
     *
     * @param user the name of the user whose token the client has sent
     */
    record Offer(Set<Capability> capabilities, String user) implements Frame {}

    /** Why the open request for a space is delayed, or why the answer that follows refuses or declines it. */
    record Reason(String space, SyncReason reason) implements Frame {}

    /** The classes of the server's store. It precedes the {@link Offer} unless there are none, and a {@link State} if they have changed. */
    record Classes(ClassLayouts layouts) implements Frame {}

    /** The time of the server, and a sign of life. */
    record Time(long millis) implements Frame {}

    /** The token is no longer valid. The server sends nothing of any space until it has another. */
    record Renew() implements Frame {}

    /** Why the server closes the connection. A {@link ByeKind} follows. */
    record Bye(String reason) implements Frame {}

    /**
     * The kind of the {@link Bye} before it. It needs no capability, since older clients read nothing after that frame. So it also reaches a
     * client that is refused before it has announced any.
     */
    record ByeKind(SyncReason.Kind kind) implements Frame {}

    /** The tags of the groups whose digests differ, by the number of the group. */
    record Tags(Map<Integer, List<Long>> groups) implements Frame {}

    /** The client should ask about a space. It is not repeated until it has. */
    record Changed(String space) implements Frame {}

    /**
     * What the server has stored.
     *
     * @param keepsSigned whether the new signed version includes the client's; otherwise it begins with the empty version
     * @param version leads from the signed version to that of the server
     * @param signature of the new signed version
     * @param totalBytes the size of the changes, which begin in {@code data} and go on in {@link More}
     */
    record State(
            String space,
            int generation,
            long tag,
            Verdict verdict,
            String reason,
            boolean keepsSigned,
            VersionDiff version,
            byte[] signature,
            int totalBytes,
            byte[] data)
            implements Frame {}

    /** What a server does with the changes of a client. */
    enum Verdict {
        /** It takes them. */
        WRITABLE,
        /** The user may only read. */
        READ_ONLY,
        /** It has refused the upload. */
        REFUSED,
        /** It has refused the upload for its times, and has sent its own. */
        TOO_EARLY
    }

    /** Precedes a {@link State} that refuses an upload, and names the events that the application's rule does not accept. There is at least one. */
    record Refused(String space, List<RefusedEvents> changes) implements Frame {}

    /** A change, or several that depend on each other, and the reason of the application. */
    record RefusedEvents(CausalContext events, String reason) {}

    /** Precedes a {@link Sync} whose upload has only what the server has lost, although some of that may have new event numbers. */
    record BringsBack(String space) implements Frame {}

    /** Precedes a {@link Sync} whose upload is made of the present state, and not of the changes as they were made. */
    record OfState(String space) implements Frame {}

    /**
     * Follows an {@link OfState}, and lets the server judge that state object by object. A refusal then names the last events of the parts of the
     * refused objects, and its {@link State} has the whole space.
     *
     * @param objects the sets of objects that transactions have changed together
     */
    record Linked(String space, List<List<String>> objects) implements Frame {}

    /**
     * Precedes a {@link Sync} that has only some bytes of its upload, which is larger than a message. The server takes the upload when it has all.
     *
     * @param key stands for the content of the whole upload
     * @param offset where in that upload the bytes begin
     */
    record Slice(String space, Block.Key key, int totalBytes, int offset) implements Frame {}

    /** Precedes the {@link State} for a {@link Slice} if the upload is not complete, and says with which byte the client has to go on. */
    record Kept(String space, int bytes) implements Frame {}

    /** The next bytes of the changes of a {@link State}. */
    record More(String space, byte[] data) implements Frame {}

    /** Ends a request without a state, or in the middle of one. The next request has a signed version. */
    record Declined(String space, Why why) implements Frame {}

    /** Why a request is declined. */
    enum Why {
        /** The user may not read the space. */
        NO_ACCESS,
        /** The space has a later generation than the signed version. */
        DELETED,
        /** It has an earlier one. */
        RESTORED,
        /** The connection has too many spaces. */
        TOO_MANY,
        /** The server cannot answer now. */
        LATER
    }

    /** The presence of another client; a null state ends it. */
    record Peer(
            String space, long id, String user, @Nullable Map<String, String> state) implements Frame {}
}
