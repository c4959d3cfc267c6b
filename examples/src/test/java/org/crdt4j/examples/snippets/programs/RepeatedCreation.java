// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;

public class RepeatedCreation {
    // snippet: tables-repeated
    record Ticket(
            String mailId, // these two come from the mail, and never change
            String mail,
            Optional<String> status, // all that can change begins empty
            Set<String> tags,
            @MergeAs(Kind.COUNTER) int minutes) {

        static Ticket of(String mailId, String mail) {
            return new Ticket(mailId, mail, Optional.empty(), Set.of(), 0);
        }
    }
    // end

    record Article(int id, @MergeAs(Kind.TEXT) String text) {}

    public static void main(String[] arguments) {
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open()) {
            var tickets = eu.table("ticket", String.class, Ticket.class);
            tickets.at("m-1").create(Ticket.of("m-1", "It fails."));
            tickets.at("m-1").update(it -> new Ticket(it.mailId(), it.mail(), Optional.of("closed"), it.tags(), 5));
            tickets.within(us).at("m-1").create(Ticket.of("m-1", "It fails."));
            us.deltasSince(eu.version()).forEach(eu::receive);
            Ticket merged = tickets.at("m-1").find().orElseThrow();
            IO.println(merged.status().orElseThrow() + ", " + merged.minutes()); // prints closed, 5

            Path file = Path.of(arguments[0], "articles.crdt");
            // snippet: tables-import
            try (Replica job = Replica.builder("import").open()) {
                job.table("article", Integer.class, Article.class).at(1).create(new Article(1, "Restart it."));
                job.exportTo(file);
            }
            eu.importFrom(file);
            us.importFrom(file); // at any replica, and as often as you like
            // end
            var articles = eu.table("article", Integer.class, Article.class);
            articles.at(1).update(it -> new Article(1, it.text() + " Twice."));
            us.deltasSince(eu.version()).forEach(eu::receive);
            eu.importFrom(file);
            IO.println(articles.at(1).find().orElseThrow().text()); // prints Restart it. Twice.
        }
    }
}
