// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;

public class Profiles {
    public static void main(String[] arguments) {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            // snippet: records-first
            record Profile(
                    String id,
                    String name,
                    String city,
                    @MergeAs(Kind.COUNTER) int visits) {}

            var inDublin = dublin.table("profile", String.class, Profile.class).at("p1");
            var inMadrid = madrid.table("profile", String.class, Profile.class).at("p1");
            inDublin.create(new Profile("p1", "Ann", "Cork", 1));
            dublin.deltasSince(madrid.version()).forEach(madrid::receive); // a node does this for you

            inDublin.update(it -> new Profile(it.id(), "Anna", it.city(), it.visits() + 1));
            inMadrid.update(it -> new Profile(it.id(), it.name(), "Vigo", it.visits() + 1));
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);

            IO.println(inMadrid.find().orElseThrow()); // prints Profile[id=p1, name=Anna, city=Vigo, visits=3]
            // end
        }
    }
}
