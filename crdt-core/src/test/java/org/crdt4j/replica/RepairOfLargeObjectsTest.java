// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;

/** A repair compares whole objects, so it leaves out one that is too large for a message. */
class RepairOfLargeObjectsTest {

    private static Replica open(long id) {
        Codec codec =
                Codec.builder().limits(Limits.defaults().withMaxItems(1_000)).build();
        return Replica.builder("r" + id).id(ReplicaId.of(id)).codec(codec).open();
    }

    private static Replica twin(String lastWord) {
        Replica twin = open(1);
        IntStream.range(0, 2_000).forEach(twin.set("articles")::add);
        twin.set("words").add(lastWord);
        return twin;
    }

    @Test
    void objectThatIsLeftOut_isLoggedOnce_andNoPeerIsBlamed() {
        Replica eu = twin("yes");
        Replica us = open(2);
        Talk.among(twin("no"), us);
        try (CapturedLog log = new CapturedLog()) {
            Talk.deliver(eu, us, eu.parts().audit().orElseThrow());
            Talk.among(eu, us);

            assertEquals(Set.of("yes", "no"), us.set("words").snapshot());
            assertEquals(List.of(), log.with("update the peer"));
            assertEquals(List.of(), log.with("cannot be encoded"));
            assertEquals(1, log.with("'articles'", "too large to be compared").size(), log::toString);
        }
    }

    @Test
    void differenceThatADigestShows_isRepairedBesideSuchAnObject() {
        Replica eu = twin("yes");
        Replica other = twin("yes");
        eu.set("here").add(1);
        other.set("there").add(1);
        Replica us = open(2);
        Talk.among(other, us);
        Talk.among(eu, us);
        Talk.among(eu, us);
        assertEquals(Set.of("articles", "here", "there", "words"), us.names());
        assertEquals(us.names(), eu.names());
    }
}
