// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server decodes each value of an upload once, whatever it does with the upload before it applies it. */
final class CheckedUploadTest {

    private static final ThreadLocal<AtomicInteger> CREATED = ThreadLocal.withInitial(AtomicInteger::new);
    private static final Codec CODEC = Codec.builder().register(Item.class, 100).build();

    record Item(String name) {
        Item {
            CREATED.get().incrementAndGet();
        }
    }

    private final Replica server = Replica.builder("server").codec(CODEC).open();
    private final Replica client = Replica.builder("client").codec(CODEC).open();

    @AfterEach
    void close() {
        server.close();
        client.close();
    }

    private byte[] uploadOfOneItem() {
        client.map("items").put("key", new Item("drill"));
        byte[] upload = ReplicaHost.of(client)
                .sending()
                .upload(server.version(), 1 << 16)
                .get(0);
        CREATED.get().set(0);
        return upload;
    }

    private void assertAppliedAndDecodedOnce() {
        assertEquals(1, CREATED.get().get());
        assertEquals(Optional.of(new Item("drill")), server.map("items").get("key"));
    }

    @Test
    void withoutARule() {
        CheckedUpload upload = ReplicaHost.of(server).serving().check(uploadOfOneItem(), any -> true);
        assertTrue(upload.bytesFreed() < 0);
        assertEquals(1, upload.apply().size());
        assertAppliedAndDecodedOnce();
    }

    @Test
    void withARule() {
        UploadReview review = ReplicaHost.of(server)
                .serving()
                .check(uploadOfOneItem(), any -> true)
                .review(VersionVector.empty(), true);
        assertEquals(Map.of(), review.ask(proposal -> {
            assertEquals(1, proposal.changes().size());
            return Optional.empty();
        }));
        assertTrue(review.apply(CheckedUpload::apply, () -> false));
        assertAppliedAndDecodedOnce();
    }

    @Test
    void whenTheReplicaChangesAfterTheCheck() {
        CheckedUpload upload = ReplicaHost.of(server).serving().check(uploadOfOneItem(), any -> true);
        server.counter("other").increment();
        assertEquals(1, upload.apply().size());
        assertAppliedAndDecodedOnce();
    }

    @Test
    void eventsThatArriveAfterTheCheck_areNotStoredTwice() {
        byte[] bytes = uploadOfOneItem();
        CheckedUpload first = ReplicaHost.of(server).serving().check(bytes, any -> true);
        CheckedUpload second = ReplicaHost.of(server).serving().check(bytes, any -> true);
        assertEquals(1, first.apply().size());
        assertEquals(List.of(), second.apply());
    }

    @Test
    void theChecksAreRepeatedAtAnotherVersion() {
        AtomicBoolean mayWrite = new AtomicBoolean(true);
        CheckedUpload upload = ReplicaHost.of(server).serving().check(uploadOfOneItem(), any -> mayWrite.get());
        server.counter("other").increment();
        mayWrite.set(false);
        assertThrows(DuplicateReplicaException.class, upload::apply);
        assertEquals(0, server.version().get(client.id()));
    }
}
