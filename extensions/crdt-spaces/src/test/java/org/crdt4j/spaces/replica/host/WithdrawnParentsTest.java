// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.log.CausalLog;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.upload.EmptyEvents;
import org.crdt4j.spaces.replica.upload.UploadCheck;
import org.crdt4j.spaces.replica.upload.Uploads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client of 0.4.0 empties a refused post and uploads the answers to it. The rule, the server and other clients all see these answers. */
final class WithdrawnParentsTest {

    private static final Codec CODEC = Codec.builder().build();

    enum Place {
        ALONE,
        IN_A_MAP;

        void append(ReplicaObjects objects, String post) {
            if (this == ALONE) {
                objects.causalLog("chat").append(post);
            } else {
                objects.mapOf("chats", CausalLog.<String>type()).update("room", log -> log.append(post));
            }
        }

        List<String> read(ReplicaObjects objects) {
            return this == ALONE
                    ? objects.<String>causalLog("chat").snapshot()
                    : objects.mapOf("chats", CausalLog.<String>type())
                            .read("room", log -> List.copyOf(log.value()))
                            .orElse(List.of());
        }
    }

    private final Replica server = Replica.builder("server").open();
    private final Replica client = Replica.builder("client").open();
    private final Replica reader = Replica.builder("reader").open();
    private final Replica restarted = Replica.builder("restarted").open();

    @AfterEach
    void close() {
        List.of(server, client, reader, restarted).forEach(Replica::close);
    }

    /* returns the review of an upload of some posts, in which the one named "withdrawn" is an empty event */
    private UploadReview review(Place place, String... posts) {
        List<byte[]> made = new ArrayList<>();
        client.onPush(made::add);
        List.of(posts).forEach(post -> place.append(client, post));
        List<Message.AnyPush> pushes = UploadCheck.pushesIn(made, CODEC);
        int index = List.of(posts).indexOf("withdrawn");
        pushes.set(index, EmptyEvents.keeping(pushes.get(index), List.of(), CODEC));
        return ReplicaHost.of(server)
                .serving()
                .check(Uploads.message(pushes, CODEC), any -> true)
                .review(VersionVector.empty(), false);
    }

    @ParameterizedTest
    @EnumSource
    void theAnswersAreVisibleEverywhere(Place place) {
        List<String> expected = List.of("first", "answer", "last");
        UploadReview review = review(place, "first", "withdrawn", "answer", "last");

        assertEquals(Map.of(), review.ask(proposal -> {
            assertEquals(expected, place.read(proposal.objects(true)));
            return Optional.empty();
        }));
        assertTrue(review.apply(this::store, () -> false));
        server.deltasSince(reader.version()).forEach(reader::receive);

        assertEquals(expected, place.read(server));
        assertEquals(expected, place.read(restarted));
        assertEquals(expected, place.read(reader));
    }

    private void store(CheckedUpload accepted) {
        accepted.apply().forEach(restarted::receive);
    }

    @ParameterizedTest
    @EnumSource
    void theRuleCanRefuseAnAnswer(Place place) {
        UploadReview review = review(place, "withdrawn", "rude", "last");

        var refused = review.ask(proposal ->
                place.read(proposal.objects(true)).contains("rude") ? Optional.of("it is rude") : Optional.empty());

        assertEquals(List.of("it is rude"), List.copyOf(refused.values()));
    }
}
