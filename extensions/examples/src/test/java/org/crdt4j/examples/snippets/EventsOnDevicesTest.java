// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.Verdict;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the pages on spaces and devices say about late events and closed accounts. */
@Timeout(300)
final class EventsOnDevicesTest {

    private static final String SHOP = "shop";
    private static final Lateness LATENESS = Lateness.of(ofHours(1));

    private volatile Duration passed = Duration.ZERO;
    private final InstantSource clock = () -> Instant.now().plus(passed);
    private final Set<String> closedAccounts = ConcurrentHashMap.newKeySet();
    private final Set<String> checkedPosts = ConcurrentHashMap.newKeySet();
    private final List<String> actions = new ArrayList<>();
    private final TestServer server = TestServer.builder()
            .spaces(builder -> builder.replicas(replica -> replica.time(clock)))
            .endpoint(this::endpoint)
            .start();
    private final Space space = server.space(SHOP);

    @AfterEach
    void close() {
        server.close();
    }

    private SpaceEndpoint endpoint(Spaces spaces) {
        return SpaceEndpoint.<String>builder(
                        spaces,
                        (token, handshake) -> Optional.of(token),
                        (user, name) -> closedAccounts.contains(user) ? Access.NONE : Access.WRITE)
                .spacesOf(user -> closedAccounts.contains(user) ? List.of() : List.of(SHOP))
                .rule((user, upload) -> {
                    feed(upload.after()).newest(10).forEach(post -> checkedPosts.add(post.id()));
                    return Verdict.accept();
                })
                .clock(clock)
                .build();
    }

    private static Stock stock(ReplicaObjects objects) {
        return Stock.of(objects, "stock", LATENESS, ofDays(45));
    }

    private static Cases<Integer> payments(ReplicaObjects objects) {
        return Cases.of(objects, "payments", LATENESS, ofDays(45));
    }

    private static Feed<String> feed(ReplicaObjects objects) {
        return Feed.of(objects, "feed", LATENESS, ofDays(45));
    }

    private void upkeep() {
        Action<Object> outbox = (key, subject) -> actions.add(key);
        Stock stock = stock(space).withShipments(outbox);
        // snippet: spaces-complete
        Duration margin = ofMinutes(10).plus(ofDays(2)); // an outage of the database, and an offline device
        Instant complete = clock.instant().minus(margin);
        space.refresh();
        stock.upkeep(complete, outbox);
        // end
        payments(space).rejectOverdue(ofHours(2), complete);
        payments(space).withRefunds(outbox).upkeep(outbox);
    }

    @Test
    void margin_waitsForTheOrderAndThePaymentOfAnOfflineDevice() {
        stock(space).deliver("pump", "d-1", 1, clock.instant().minusSeconds(600));
        payments(space).open("p", 90, List.of("till"), clock.instant());
        TestClient van = server.client("van");
        Stock stock = stock(van.sync(SHOP));
        Spaces spaces = van.spaces();
        van.goOffline();
        // snippet: device-now
        Stock.Answer answer = stock.order("pump", "order-1", 1, spaces.sync().now());
        // end
        assertTrue(answer.isServed());
        payments(van.space(SHOP)).confirm("p", "till", spaces.sync().now());
        passed = ofHours(1);
        stock(space).order("pump", "web", 1, clock.instant());
        passed = ofDays(1);
        upkeep();
        assertEquals(List.of(), actions);

        van.goOnline();
        van.sync(SHOP);
        passed = ofDays(3);
        upkeep();
        upkeep();
        assertEquals(List.of("stock/pump/web/oversold", "stock/pump/order-1/served", "payments/p/confirmed"), actions);
    }

    @Test
    void closedAccountThatIsStillRecognised_losesItsSpacesAtTheNextConnection() {
        space.confirm(() -> space.register("address").assign("Harbour 1")).join();
        TestClient ann = server.client("ann");
        assertEquals(List.of("address"), ann.sync(SHOP).names("", "", 10));
        ann.goOffline();
        closedAccounts.add("ann");
        space.delete();
        ann.goOnline();
        assertThrows(SyncException.class, () -> ann.sync(SHOP));
        ann.restart();
        assertEquals(List.of(), ann.space(SHOP).names("", "", 10));
    }

    @Test
    void initialContent_takesNoEvents() {
        Instant now = clock.instant();
        space.initialize(tx -> assertEquals(Arrival.TOO_FAR_AHEAD, stock(tx).deliver("pump", "d-1", 1, now)));
        assertEquals(0, stock(space).available("pump"));
    }

    @Test
    void uploadRule_doesNotSeeAReplyThatWaitsForItsParent() {
        TestClient ann = server.client("ann");
        feed(ann.space(SHOP)).post("post", "text", clock.instant());
        feed(ann.space(SHOP)).reply("reply", "missing", "text", clock.instant());
        ann.sync(SHOP);
        passed = ofHours(3);
        feed(space).upkeep();
        assertTrue(feed(space).get("reply").isPresent());
        assertEquals(Set.of("post"), checkedPosts);
    }
}
