// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.crdt4j.inspector.Toy.OBJECT;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.crdt4j.crdt.Confirmation;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.document.Document;
import org.crdt4j.log.Reservation;
import org.crdt4j.log.Reservations;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeChange;
import org.crdt4j.tree.TreeOperation;

/** The types of the playground for specific purposes: logs, orders, confirmations, stocks, presence, documents and folders. */
final class ApplicationToys {

    private static final String ORDER = "order";
    private static final Stages STAGES = Stages.builder()
            .path("new", "packed", "sent", "disputed")
            .path("new", "cancelled", "disputed")
            .build();

    /** The type of {@link #stages}, which must be registered before a peer uses it. */
    static final CrdtType<?, ?, ?> ORDER_STAGES = StageRegister.of(ORDER, STAGES);

    private static final Set<String> SERVICES = Set.of("bank", "risk");
    private static final int LEASE_STEPS = 5;
    private static final String UNITS = "number";

    private ApplicationToys() {}

    static List<Toy> all() {
        return List.of(log(), stages(), confirmations(), reservations(), presence(), document(), folders());
    }

    private static Toy log() {
        return Toy.of(
                        "causal-log",
                        "Log",
                        "Each entry is kept once, after the entries its author had seen; all replicas have the same"
                                + " order.")
                .verb(
                        "append",
                        "text",
                        (replica, text) -> replica.causalLog(OBJECT).append(text))
                .shows(
                        replica -> replica.causalLog(OBJECT).items().toString(),
                        "a append question",
                        "link cut",
                        "a append answer 1",
                        "b append answer 2",
                        "link heal");
    }

    private static Toy stages() {
        return Toy.of(
                        "stage-register",
                        "Stages of an order",
                        "The later stage wins; two that exclude each other lead to the first stage after both.")
                .verb(
                        "advance",
                        "packed, sent, cancelled or disputed",
                        (replica, text) ->
                                replica.stageRegister(OBJECT, ORDER, STAGES).advance(text))
                .shows(
                        replica -> replica.stageRegister(OBJECT, ORDER, STAGES).stage(),
                        "link cut",
                        "a advance packed",
                        "b advance cancelled",
                        "link heal");
    }

    private static Toy confirmations() {
        return Toy.of(
                        "confirmation-set",
                        "Confirmations",
                        "All confirmations count, each once. Here the bank and the risk check have to confirm.")
                .verb("confirm", "bank or risk", (replica, text) -> {
                    if (!SERVICES.contains(text)) {
                        throw new IllegalArgumentException("must be bank or risk: " + text);
                    }
                    replica.<String>confirmationSet(OBJECT).seal(SERVICES);
                    replica.<String>confirmationSet(OBJECT).confirm(text);
                })
                .shows(ApplicationToys::confirmed, "link cut", "a confirm risk", "b confirm bank", "link heal");
    }

    private static String confirmed(Replica replica) {
        Confirmation<String> confirmation =
                replica.<String>confirmationSet(OBJECT).confirmation();
        return new TreeSet<>(confirmation.confirmed()) + (confirmation.isConfirmed() ? ", confirmed" : ", pending");
    }

    private static Toy reservations() {
        return Toy.of(
                        "reservations",
                        "Reservations",
                        "The earlier reservation gets the last units at both replicas; the other one gets a"
                                + " compensation.")
                .verb(
                        "restock",
                        UNITS,
                        (replica, text) -> replica.reservations(OBJECT).restock(Toys.number(text)))
                .verb("reserve", UNITS, (replica, text) -> {
                    if (replica.reservations(OBJECT)
                            .reserveIfAvailable(Toys.number(text))
                            .isEmpty()) {
                        throw new IllegalArgumentException("not enough units are left, as far as this replica knows");
                    }
                })
                .shows(ApplicationToys::book, "a restock 5", "link cut", "a reserve 4", "b reserve 3", "link heal");
    }

    private static String book(Replica replica) {
        Reservations.Book book = replica.reservations(OBJECT).snapshot();
        return book.available() + " left, " + units(book, true) + " sold, " + units(book, false) + " owed";
    }

    private static long units(Reservations.Book book, boolean isAccepted) {
        return book.reservations().stream()
                .filter(reservation -> reservation.isAccepted() == isAccepted)
                .mapToLong(Reservation::units)
                .sum();
    }

    private static Toy presence() {
        return Toy.of(
                        "expiring-map",
                        "Expiring map",
                        "The later write of a key wins; a key that is not renewed for " + LEASE_STEPS
                                + " steps expires.")
                .verb(
                        "put",
                        Toys.ENTRY,
                        (replica, text) -> replica.<String, String>expiringMap(OBJECT)
                                .put(
                                        Toys.key(text),
                                        Toys.value(text),
                                        Duration.ofMillis(LEASE_STEPS * Playground.STEP_MILLIS)))
                .verb("wait", "", (replica, text) -> {})
                .shows(
                        replica -> {
                            var here = replica.<String, String>expiringMap(OBJECT);
                            here.expire();
                            return Toys.sorted(here.snapshot());
                        },
                        "a put ann=harbour",
                        "link cut",
                        "a put bob=depot",
                        "b put ann=airport",
                        "link heal");
    }

    private static Toy document() {
        return Toy.of(
                        "document",
                        "Document",
                        "Each field merges by its type: the later name wins, tags are a set, visits are counted.")
                .verb(
                        "name",
                        "text",
                        (replica, text) -> replica.document(OBJECT)
                                .update(document -> document.at("name").assign(text)))
                .verb(
                        "tag",
                        "text",
                        (replica, text) -> replica.document(OBJECT)
                                .update(document -> document.at("tags").add(text)))
                .verb(
                        "visit",
                        "",
                        (replica, text) -> replica.document(OBJECT)
                                .update(document -> document.at("visits").increment(1)))
                .shows(
                        replica -> replica.document(OBJECT).read(ApplicationToys::fields),
                        "a name Ann",
                        "link cut",
                        "a name Anna",
                        "a visit",
                        "b tag vip",
                        "b visit",
                        "link heal");
    }

    private static String fields(Document document) {
        return document.at("name").value().map(Object::toString).orElse("(no name)") + ", tags "
                + new TreeSet<>(document.at("tags").<String>elements()) + ", visits "
                + document.at("visits").count();
    }

    private static Toy folders() {
        return Toy.of(
                        "movable-tree",
                        "Movable folders",
                        "A folder has one parent. Of two moves that would form a cycle, only the earlier one takes"
                                + " effect.")
                .verb("make", "name", (replica, text) -> folders(replica).update(tree -> tree.addTop(text)))
                .verb(
                        "move",
                        "folder=into",
                        (replica, text) -> folders(replica).update(tree -> tree.move(Toys.key(text), Toys.value(text))))
                .verb(
                        "before",
                        "folder=sibling",
                        (replica, text) ->
                                folders(replica).update(tree -> tree.moveBefore(Toys.key(text), Toys.value(text))))
                .shows(
                        replica -> folders(replica).read(ApplicationToys::paths),
                        "a make work",
                        "a make photos",
                        "link cut",
                        "a move photos=work",
                        "b move work=photos",
                        "link heal");
    }

    private static ReplicatedOperations<
                    MovableTree<String, String>, TreeOperation<String, String>, TreeChange<String, String>>
            folders(Replica replica) {
        return replica.operations(OBJECT, MovableTree.<String, String>type());
    }

    private static String paths(MovableTree<String, String> tree) {
        return tree.value().stream()
                .map(node -> String.join("/", tree.path(node.id())))
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
