// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Showing an upload to a rule costs what the upload changes, whatever the size of the space. */
@Tag("slow")
final class UploadReviewCostsTest {

    private static final int UPLOADS = 201;
    private static final int MANY = Scale.isFull() ? 100_000 : 3_000;

    @Test
    void entriesOfOneMap() {
        assertFlat(
                (objects, index) -> objects.map("m").put(index, "v"),
                objects -> objects.map("m").get(1));
    }

    @Test
    void elementsOfOneSet() {
        assertFlat(
                (objects, index) -> objects.set("s").add(index),
                objects -> objects.set("s").contains(1));
    }

    @Test
    void documents() {
        assertFlat(
                (objects, index) ->
                        objects.document("d/" + index).update(it -> it.at("n").assign(index)),
                objects -> objects.document("d/1").toMap());
    }

    private static void assertFlat(ObjIntConsumer<ReplicaObjects> add, Function<ReplicaObjects, Object> query) {
        long large = bytesOfAnUpload(MANY, add, query);
        long small = bytesOfAnUpload(100, add, query);
        assertTrue(large <= 1.5 * small, large + " bytes with " + MANY + " entries, and " + small + " with 100");
    }

    /* returns the median of the bytes that the server allocates */
    private static long bytesOfAnUpload(
            int entries, ObjIntConsumer<ReplicaObjects> add, Function<ReplicaObjects, Object> query) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Replica server = Replica.builder("server").open();
                Replica client = Replica.builder("client").open()) {
            IntStream.range(0, entries).forEach(index -> add.accept(server, index));
            server.deltasSince(client.version()).forEach(client::receive);
            long[] bytes = new long[UPLOADS];
            for (int index = 0; index < UPLOADS; index++) {
                add.accept(client, entries + index);
                byte[] upload = ReplicaHost.of(client)
                        .sending()
                        .upload(server.version(), 1 << 16)
                        .get(0);
                long before = threads.getCurrentThreadAllocatedBytes();
                UploadReview review = ReplicaHost.of(server)
                        .serving()
                        .check(upload, any -> true)
                        .review(VersionVector.empty(), true);
                assertEquals(Map.of(), review.ask(proposal -> {
                    assertEquals(query.apply(proposal.objects(false)), query.apply(proposal.objects(true)));
                    return proposal.changes().size() == 1 ? Optional.empty() : Optional.of("no report");
                }));
                assertTrue(review.apply(CheckedUpload::apply, () -> false));
                bytes[index] = threads.getCurrentThreadAllocatedBytes() - before;
            }
            assertEquals(client.version(), server.version());
            Arrays.sort(bytes);
            return bytes[UPLOADS / 2];
        }
    }
}
