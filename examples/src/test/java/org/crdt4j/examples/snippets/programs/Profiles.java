// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: records-first
import java.util.Set;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;

public class Profiles {
    record Profile(
            String name, String city, @MergeAs(Kind.COUNTER) int visits, Set<String> tags) {}

    public static void main(String[] arguments) {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            ReplicatedDocument inDublin = dublin.document("profile/ann");
            ReplicatedDocument inMadrid = madrid.document("profile/ann");
            inDublin.write(new Profile("Ann", "Cork", 1, Set.of("tea")));
            exchange(dublin, madrid);

            // Each replica changes the profile before it has heard of the other's change.
            inDublin.updateIfPresent(Profile.class, it -> new Profile("Anna", it.city(), it.visits() + 1, it.tags()));
            inMadrid.updateIfPresent(Profile.class, it -> new Profile(it.name(), "Vigo", it.visits() + 1, it.tags()));
            exchange(dublin, madrid);

            Profile merged = inDublin.read(Profile.class);
            System.out.println(merged); // prints Profile[name=Anna, city=Vigo, visits=3, tags=[tea]]
            System.out.println(merged.equals(inMadrid.read(Profile.class))); // prints true
        }
    }

    /** Gives each replica what it lacks. In an application, a node, a database or a server does this. */
    static void exchange(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }
}
// end
