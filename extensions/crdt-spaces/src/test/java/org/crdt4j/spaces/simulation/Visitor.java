// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.sync.Access;

/**
 * A user whose access begins when an {@link OutcomeStory} has come to rest, ends while servers restart, and begins again. The {@link Guard}
 * checks that nothing is sent in between.
 */
final class Visitor implements AutoCloseable {

    static final String NAME = "dee";

    private static final String SPACE = Office.SPACE;
    private static final String GUEST_BOOK = "guests";
    private static final long PATIENCE_MILLIS = 330_000;

    /* A shorter word would occur in signatures by chance. */
    private static final int FIRST_LONG_NUMBER = 10;

    private final World world;
    private final Office office;
    private final Ledger ledger;
    private final SplittableRandom random;
    private final World.Device device;

    Visitor(World world, Office office, Ledger ledger, SplittableRandom random) {
        this.world = world;
        this.office = office;
        this.ledger = ledger;
        this.random = random;
        device = world.new Device(NAME);
        ledger.wrote(NAME, GUEST_BOOK);
    }

    private Space space() {
        return device.run.space(SPACE);
    }

    /** Lets the app open the space, and checks that it gets no value whose removal was stored before. */
    void getAccess() {
        List<Edit> removed = ledger.edits()
                .filter(edit -> edit.number >= FIRST_LONG_NUMBER && !edit.place.is(Place.Trait.KEEPS_REMOVED))
                .filter(edit -> edit.replacedBy.stream().anyMatch(this::isStored))
                .toList();
        office.initialize(NAME, space());
        world.model.grant(NAME, SPACE, Access.WRITE);
        world.servers.forEach(server -> server.endpoint.accessChanged(SPACE));
        CompletableFuture<Void> synced = space().sync().synced();
        await(synced::isDone);
        String bytes = office.takeSentToVisitor();
        for (Edit edit : removed) {
            if (hasWord(bytes, edit) && !Author.seen(edit.place, space()).contains(edit)) {
                throw new Finding(Finding.Kind.PAST_SHOWN, "the visitor has got " + edit);
            }
        }
        world.count("values removed before a visit", removed.size());
    }

    private boolean isStored(Change change) {
        return change.isConfirmed()
                || (change.isSaved && world.servers.stream().anyMatch(server -> server.name.equals(change.author)));
    }

    /* Kryo sets the highest bit in the last character of a string. */
    private static boolean hasWord(String bytes, Edit edit) {
        String start = "<" + edit.number;
        return bytes.contains(start + '>') || bytes.contains(start + (char) ('>' | 0x80));
    }

    /** Takes the access away, and lets the app write before it has heard of that. Each server may be told, and may restart. */
    void loseAccess() {
        Faults faults = new Faults(world);
        world.model.grant(NAME, SPACE, Access.NONE);
        space().<String>set(GUEST_BOOK).add(NAME);
        for (World.Server server : world.servers) {
            if (random.nextBoolean()) {
                server.endpoint.accessChanged(SPACE);
            }
            world.pass(random.nextInt(50));
            if (random.nextBoolean()) {
                world.count("restarts during a revocation");
                faults.restart(server, true);
            }
        }
        CompletableFuture<Void> refused = space().sync().synced();
        await(refused::isDone);
    }

    void checkNothingIsStored() {
        for (World.Server server : world.servers) {
            Space space = server.run.space(SPACE);
            space.refresh();
            if (!space.set(GUEST_BOOK).isEmpty()) {
                throw new Finding(Finding.Kind.WITHOUT_ACCESS, server.name + " has an edit of the visitor");
            }
        }
    }

    private void await(BooleanSupplier condition) {
        for (long waited = 0; !condition.getAsBoolean(); waited += 200) {
            if (waited > PATIENCE_MILLIS) {
                throw new Finding(
                        Finding.Kind.STUCK, "the visitor has " + space().sync().report());
            }
            device.run.planCommit();
            world.pass(200);
        }
    }

    @Override
    public void close() {
        world.kill(device.run);
    }
}
