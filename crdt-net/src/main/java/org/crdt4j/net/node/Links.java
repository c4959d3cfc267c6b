// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.membership.Roster;

/**
 * Cuts links of a node on purpose, and heals them: for tests and demonstrations, and to keep a peer out. A cut closes existing links and
 * refuses new ones in both directions; one end is enough. After a heal the node dials at once; if only the other end has this node among
 * its seeds, the link returns when that end dials again. Thread-safe.
 */
public final class Links {
    private final Driver driver;

    Links(Driver driver) {
        this.driver = driver;
    }

    /**
     * Cuts the link to a peer, whether it is linked now or not.
     *
     * @param peer its replica ID
     */
    public void cut(ReplicaId peer) {
        cut(roster -> roster.cut(peer));
    }

    /**
     * Cuts the links to all peers with a name.
     *
     * @param name the name of their replicas
     */
    public void cut(String name) {
        cut(roster -> roster.cut(name));
    }

    /** Cuts all links, which isolates the node. */
    public void cutAll() {
        cut(Roster::cutAll);
    }

    /**
     * Ends {@link #cut(ReplicaId)}.
     *
     * @param peer its replica ID
     */
    public void heal(ReplicaId peer) {
        heal(roster -> roster.heal(peer));
    }

    /**
     * Ends {@link #cut(String)}.
     *
     * @param name the name of their replicas
     */
    public void heal(String name) {
        heal(roster -> roster.heal(name));
    }

    /** Ends every cut. */
    public void healAll() {
        heal(Roster::healAll);
    }

    /**
     * Lets another replica use a name and its certificate at once. Without this call, they are free when their replica has left or is
     * dead.
     */
    public void forget(String name) {
        driver.step((engine, now) -> engine.forget(name));
    }

    private void cut(Function<Roster<Link>, Collection<Link>> cut) {
        driver.step((engine, now) -> engine.cut(cut.apply(engine.roster()), now));
    }

    private void heal(Consumer<Roster<Link>> heal) {
        driver.step((engine, now) -> {
            heal.accept(engine.roster());
            engine.hurry(now);
        });
    }
}
