// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.crdt4j.versions.Version.NEWER;
import static org.crdt4j.versions.Version.OLDER;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.versions.Version;
import org.crdt4j.versions.VersionsLaw;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two versions of an application gossip. */
@Tag("slow")
final class VersionsLawGossipTest extends LiveNodes implements VersionsLaw.Way {

    private final Replica older = Replica.builder("older")
            .storage(new InMemoryStorage())
            .codec(OLDER.codec())
            .open();
    private final Replica newer = Replica.builder("newer")
            .storage(new InMemoryStorage())
            .codec(NEWER.codec())
            .open();

    @Override
    Transport newTransport() {
        return new InMemoryNetwork(new Random(1)).transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    @Test
    void bothVersions_readWhatWasMeant() throws Exception {
        VersionsLaw.check(this);
    }

    @Override
    public Replica at(Version version) {
        return version == OLDER ? older : newer;
    }

    @Override
    public void concurrently(Runnable writes) throws InterruptedException {
        writes.run();
        GossipNode seed = start(builder(Participant.of(older)));
        GossipNode other = start(builder(Participant.of(newer)), seed);
        assertTrue(older.await(newer.version(), TIMEOUT));
        assertTrue(newer.await(older.version(), TIMEOUT));
        other.close();
        seed.close();
    }
}
