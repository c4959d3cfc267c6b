// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recorded editing sessions lead to the text that they led to, with a replica for each author. */
class SessionsTest {

    private static final int SEED = 42;

    private static Text text(int replica) {
        return new Text(ReplicaContext.of(ReplicaId.of(replica + 1L), new HybridClock(() -> Instant.EPOCH)));
    }

    private static Causal<SequenceStore> apply(Session.Transaction transaction, Text text) {
        return text.inOneDelta(() -> transaction.patches().forEach(patch -> patch.applyTo(text)));
    }

    /* gives an author's replica what its next transaction follows, and lacks */
    private static void catchUp(
            Text text, BitSet has, List<Integer> parents, Session session, List<Causal<SequenceStore>> deltas) {
        BitSet lacking = new BitSet();
        parents.forEach(lacking::set);
        for (int next = lacking.length() - 1; next >= 0; next = lacking.previousSetBit(next - 1)) {
            if (has.get(next)) {
                lacking.clear(next);
            } else {
                session.transactions().get(next).parents().forEach(lacking::set);
            }
        }
        lacking.stream().forEach(index -> text.join(deltas.get(index)));
        has.or(lacking);
    }

    private static List<Causal<SequenceStore>> replay(Session session) {
        Map<Integer, Text> texts = new TreeMap<>();
        Map<Integer, BitSet> known = new TreeMap<>();
        List<Causal<SequenceStore>> deltas = new ArrayList<>();
        for (Session.Transaction transaction : session.transactions()) {
            Text text = texts.computeIfAbsent(transaction.author(), SessionsTest::text);
            BitSet has = known.computeIfAbsent(transaction.author(), author -> new BitSet());
            catchUp(text, has, transaction.parents(), session, deltas);
            has.set(deltas.size());
            deltas.add(apply(transaction, text));
        }
        return deltas;
    }

    @ParameterizedTest
    @ValueSource(strings = {"friendsforever", "clownschool", "sveltecomponent"})
    void sessions_leadToTheirText(String name) throws IOException {
        Session session = Session.read(name);
        List<Causal<SequenceStore>> deltas = replay(session);

        Text follower = text(10);
        deltas.forEach(follower::join);
        follower.checkInvariants();

        assertEquals(session.end(), follower.value());
        Codec codec = Codec.standard();
        Text loaded = text(11);
        loaded.join(codec.decode(Text.type(), codec.encode(Text.type(), follower.state())));
        assertEquals(session.end(), loaded.value());
        assertEquals(follower.state(), loaded.state());
    }

    /* all at once in one order, or in parts of some deltas each, as they come over several links */
    @ParameterizedTest
    @CsvSource({
        "friendsforever, 100000", "clownschool, 100000", "sveltecomponent, 100000",
        "friendsforever, 64", "clownschool, 64", "sveltecomponent, 64"
    })
    @Tag("long")
    void deltasInAnyOrder_leadToTheSameText(String name, int together) throws IOException {
        Session session = Session.read(name);
        List<Causal<SequenceStore>> deltas = replay(session);
        Random random = new Random(SEED);
        for (int from = 0; from < deltas.size(); from += together) {
            Collections.shuffle(deltas.subList(from, Math.min(deltas.size(), from + together)), random);
        }

        Text follower = text(10);
        deltas.forEach(follower::join);

        assertTrue(follower.isComplete());
        assertEquals(session.end(), follower.value());
    }
}
