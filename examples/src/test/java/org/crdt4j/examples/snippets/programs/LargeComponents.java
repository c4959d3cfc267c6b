// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Map;
import java.util.Optional;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.replica.Replica;

public class LargeComponents {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("dublin").open()) {
            // snippet: records-path
            record Poll(
                    String id, String question, @MergeByKey Map<String, String> answers) {}

            var poll = replica.document("poll/lunch");
            poll.write(new Poll("lunch", "Where?", Map.of()));
            poll.updateIfPresent(it -> it.at("answers", "ann").assign("canteen"));
            Optional<String> ofAnn = poll.read(it -> it.at("answers", "ann").value());
            IO.println(ofAnn.orElseThrow()); // prints canteen
            // end
            IO.println(poll.read(Poll.class).answers()); // prints {ann=canteen}
        }
    }
}
