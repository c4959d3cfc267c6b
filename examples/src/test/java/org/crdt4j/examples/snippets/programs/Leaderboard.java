// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Map;
import java.util.Optional;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.replica.Replica;

public class Leaderboard {
    public static void main(String[] arguments) {
        // snippet: own-lattice
        var leaderboard =
                LatticeVariable.type("leaderboard", Lattice.<String, Optional<Integer>>mapOf(Lattice.maxOf()));
        // end

        try (Replica dublin = Replica.builder("dublin").type(leaderboard).open();
                Replica madrid = Replica.builder("madrid").type(leaderboard).open()) {
            dublin.object("best", leaderboard).update(best -> best.update(Map.of("ann", Optional.of(7))));
            madrid.object("best", leaderboard).update(best -> best.update(Map.of("ann", Optional.of(9))));

            madrid.deltasSince(dublin.version()).forEach(dublin::receive);
            Optional<Integer> ann =
                    dublin.object("best", leaderboard).read(best -> best.value().get("ann"));
            IO.println(ann); // prints Optional[9]
        }
    }
}
