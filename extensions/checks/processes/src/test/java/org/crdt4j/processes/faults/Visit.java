// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.Orders;
import org.crdt4j.processes.model.Orders.Part;
import org.crdt4j.processes.model.Orders.Sort;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.verdict.Period;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncStatus;

/**
 * A new user writes {@link Orders}, of which some are refused or too large. The visit draws initial content, use before the sign-in, a
 * revocation and a disturbance of the upload. Then each transaction must have one true outcome.
 */
final class Visit {

    private static final Optional<ReleasedVersion> TODAY = Optional.empty();
    private static final String STORED = "stored";
    private static final String WAITING = "waiting";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private record Violation(Promise promise, String description) {}

    private record Order(String id, Sort sort, List<Part> parts, boolean needsUnsendable) {

        List<String> entries() {
            return parts.stream().map(part -> id + ":" + part).toList();
        }
    }

    private final Cluster cluster;
    private final Choices choices;
    private final Server server;
    private final Device device;
    private final long start = System.nanoTime();
    private final List<Order> orders = new ArrayList<>();
    private final Map<String, String> answers = new HashMap<>();

    /** Whether the process is of a release, which gets only what that release handled rightly. */
    private boolean isOld;

    private boolean hasBeenOnline;

    private Visit(Cluster cluster, Choices choices) throws IOException {
        this.cluster = cluster;
        this.choices = choices;
        server = choices.of(cluster.servers());
        device = cluster.addVisitor();
        device.use(server);
        device.link().silence();
    }

    static void ofToday(Cluster cluster, Choices choices) throws Exception {
        Visit visit = new Visit(cluster, choices);
        visit.begin(TODAY, cluster.setup().seed() % 3 != 0, choices.flip() ? "all" : visit.device.name());
        visit.write(10);
        visit.disturb();
        visit.write(5);
        visit.end();
    }

    /** A client of 0.4.0 or later sends orders. It is then updated while it has work that is set aside, and unsent changes. */
    static void ofRelease(Cluster cluster, Choices choices) throws Exception {
        Visit visit = new Visit(cluster, choices);
        visit.begin(Optional.of(ReleasedVersion.last()), false, "all");
        visit.write(8);
        visit.check();
        visit.device.link().silence();
        visit.write(4);
        visit.restart();
        visit.write(3);
        visit.end();
    }

    private void begin(Optional<ReleasedVersion> release, boolean signsInLater, String defaults) throws Exception {
        isOld = release.isPresent();
        if (isOld || choices.flip()) {
            server.process().callUntilDone(Command.INITIALIZE_ORDERS, "all");
        }
        device.startIdle(release, !signsInLater);
        /* An earlier visit may have given the space other initial content, which 0.4.0 does not replace rightly. */
        if (!isOld && choices.random().nextInt(4) > 0) {
            device.process().callUntilDone(Command.INITIALIZE_ORDERS, defaults);
        }
        if (signsInLater) {
            for (int left = 3; left > 0; left--) {
                order(Sort.PLAIN, parts(), false);
            }
            choices.pauseBriefly();
            device.process().closeAndKill();
            device.startIdle(release, true);
        }
    }

    private List<Part> parts() {
        List<Part> parts = new ArrayList<>(List.of(choices.of(List.of(Part.SET, Part.MAP, Part.LIST, Part.ITEM))));
        Stream.of(Part.TEXT, Part.COUNT)
                .filter(part -> choices.flip() && !isOld)
                .forEach(parts::add);
        return parts;
    }

    private void write(int count) {
        List<Sort> sorts = new ArrayList<>(Collections.nCopies(5, Sort.PLAIN));
        if (cluster.setup().hasRules()) {
            sorts.addAll(List.of(Sort.MARKED, Sort.MARKED, Sort.PRICED));
        }
        sorts.add(Sort.LARGE);
        for (int left = count; left > 0; left--) {
            List<Part> parts = parts();
            Sort sort = choices.of(sorts);
            order(sort, parts, false);
            /* While the device is offline, the item stays for its note. */
            if (parts.contains(Part.ITEM) && !isOld && !hasBeenOnline && orders.size() + left < Orders.MOST - 8) {
                order(Sort.PLAIN, List.of(Part.NOTE), sort != Sort.PLAIN);
            }
        }
    }

    private Order order(Sort sort, List<Part> parts, boolean needsUnsendable) {
        Order order = new Order(device.name() + "-" + orders.size(), sort, parts, needsUnsendable);
        orders.add(order);
        String names = parts.stream().map(Part::name).collect(Collectors.joining(","));
        if (device.process().call(Command.ORDER, order.id, sort, names).isEmpty()) {
            throw new AssertionError(device.name() + " could not make " + order);
        }
        return order;
    }

    private void goOnline() {
        hasBeenOnline = true;
        device.goOnline();
    }

    private void disturb() throws Exception {
        if (cluster.setup().seed() % 4 != 0) {
            revoke();
        }
        goOnline();
        Waits.pause(choices.briefMillis() / 10);
        if (choices.flip()) {
            device.link().loseAnswers();
            choices.pauseBriefly();
            device.link().reset();
        } else {
            restart();
        }
        goOnline();
    }

    private void revoke() throws IOException {
        setAccess(Access.NONE);
        goOnline();
        Waits.until(device.name() + " is denied", () -> isIn(SyncStatus.State.DENIED));
        setAccess(Access.WRITE);
    }

    private void setAccess(Access access) throws IOException {
        cluster.accessRules().setGuarded(device.user(), access);
        server.process().callUntilDone(Command.ACCESS_CHANGED, SpaceName.ORDERS);
    }

    private boolean isIn(SyncStatus.State state) {
        device.process().tell(Command.RECONNECT);
        return device.process().call(Command.STATE, SpaceName.ORDERS).equals(Optional.of(state.name()));
    }

    /** Kills the process, and starts one of today. */
    private void restart() throws Exception {
        collectAnswers();
        device.process().kill();
        isOld = false;
        device.startIdle(TODAY, true);
    }

    private void collectAnswers() {
        for (Order order : orders) {
            if (answers.getOrDefault(order.id, WAITING).equals(WAITING)) {
                answers.put(order.id, device.process().callUntilDone(Command.ANSWER_TO_ORDER, order.id));
            }
        }
    }

    private void end() throws InterruptedException {
        check();
        device.process().callUntilDone(Command.DISCARD_HELD_ORDERS);
        Waits.until(device.name() + " has stored all that it can", () -> isIn(SyncStatus.State.STORED));
        Waits.until(
                device.name() + " has the orders of the server",
                () -> device.process()
                        .call(Command.READ_ORDERS)
                        .equals(server.process().call(Command.READ_ORDERS)));
        device.process().closeAndKill();
    }

    /** Sends one more acceptable order, which follows all others, and then checks each of them. */
    private void check() {
        goOnline();
        Order last = order(Sort.PLAIN, List.of(Part.SET), false);
        Waits.until(last + " is stored or set aside", () -> {
            device.process().tell(Command.RECONNECT);
            return entries(server, Command.READ_ORDERS).containsAll(last.entries())
                    || entries(device, Command.READ_WORK).containsAll(last.entries());
        });
        /* The device may not have heard all answers yet, and revoked work may follow later changes. */
        List<Violation> found = new ArrayList<>();
        Waits.within(PATIENCE, () -> {
            collectAnswers();
            List<String> stored = entries(server, Command.READ_ORDERS);
            List<String> aside = entries(device, Command.READ_WORK);
            found.clear();
            orders.forEach(order -> violation(order, stored, aside).ifPresent(found::add));
            return found.isEmpty();
        });
        found.forEach(each -> cluster.ledger().violated(each.promise, each.description, Period.since(start)));
    }

    private static List<String> entries(Member member, Command command) {
        return List.of(member.process().callUntilDone(command).split(",", -1));
    }

    private Optional<Violation> violation(Order order, List<String> stored, List<String> aside) {
        List<String> atServer =
                stored.stream().filter(order.entries()::contains).toList();
        List<String> inWork = aside.stream().filter(order.entries()::contains).toList();
        List<String> whole = order.entries().stream().sorted().toList();
        String answer = answers.get(order.id);
        String facts =
                order + " has " + atServer + " at the server and " + inWork + " in work, and its answer is " + answer;
        boolean isStored = atServer.equals(whole) && inWork.isEmpty();
        boolean isAside = inWork.stream().sorted().toList().equals(whole) && atServer.isEmpty();
        if (isStored ? answer.equals(SyncReason.Kind.RULE.name()) : (!isAside || answer.equals(STORED))) {
            return Optional.of(new Violation(Promise.ONE_OUTCOME, facts));
        } else if (isStored && order.sort != Sort.PLAIN) {
            return Optional.of(new Violation(Promise.RULES, facts));
        } else if (isAside && order.sort == Sort.PLAIN && !order.needsUnsendable) {
            return Optional.of(new Violation(Promise.ONLY_REFUSED_IS_SET_ASIDE, facts));
        }
        return Optional.empty();
    }
}
