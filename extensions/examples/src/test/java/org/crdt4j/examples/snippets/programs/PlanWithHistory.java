// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.history.PastSpace;
import org.crdt4j.spaces.history.SpaceHistory;
import org.crdt4j.spaces.store.Store;

public class PlanWithHistory {
    public static void main(String[] arguments) {
        Store store = JdbcStore.file(Path.of(arguments[0], "plans.db")); // the argument is a directory
        // snippet: history-open
        try (Spaces spaces = Spaces.builder("office").store(store).keepHistory().open()) {
            Space plan = spaces.space("plan/2026");
            SpaceHistory history = plan.history();

            plan.text("title").append("Open a shop");
            history.label("approved");
            plan.text("title").append(" on Mars");

            PastSpace approved = history.at("approved");
            IO.println(approved.text("title")); // prints Open a shop
            IO.println(plan.text("title")); // prints Open a shop on Mars

            history.restore(approved);
            IO.println(plan.text("title")); // prints Open a shop
        }
        // end
    }
}
