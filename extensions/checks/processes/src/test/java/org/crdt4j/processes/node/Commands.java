// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.sync.SyncStatus;

/** Runs the commands that servers and clients have in common, and passes the others on. Thread-safe. */
final class Commands {
    private final Node node;
    private final Writes writes;
    private final Listeners listeners;
    private final Traffic traffic;
    private final OrderCommands orders;

    /* The lock must not be reentrant, because the pool uses the thread that has closed the spaces for later commands. */
    private final ReadWriteLock open = new StampedLock().asReadWriteLock();

    Commands(Node node) {
        this.node = node;
        writes = new Writes(node);
        listeners = new Listeners(node);
        traffic = new Traffic(node, writes, listeners);
        orders = new OrderCommands(node);
    }

    /** Closing waits for the commands that are under way, and later ones wait until the process is killed. */
    Object run(Command command, List<String> arguments) throws Exception {
        if (command == Command.CLOSE) {
            open.writeLock().lock();
            return dispatch(command, arguments);
        }
        open.readLock().lock();
        try {
            return dispatch(command, arguments);
        } finally {
            open.readLock().unlock();
        }
    }

    private Object dispatch(Command command, List<String> arguments) throws Exception {
        return switch (command) {
            case START_TRAFFIC -> done(traffic::start);
            case HURRY -> done(traffic::hurry);
            case STOP_TRAFFIC -> done(traffic::stop);
            case WRITE -> writes.certain(space(arguments)).id();
            case WRITE_MANY -> done(() -> writeMany(space(arguments), Integer.parseInt(arguments.get(1))));
            case WRITE_AND_CONFIRM -> writeAndConfirm(space(arguments));
            case HAS -> has(arguments);
            case HAS_AFTER_CATCHING_UP -> {
                node.catchUp(space(arguments).in(node.spaces()));
                yield has(arguments);
            }
            case HAS_AFTER_TOKEN -> hasAfterToken(arguments);
            case HAS_IMPORT -> Imports.isWhole(node.spaces(), arguments.get(0));
            case LIST_CHANGES ->
                String.join(",", Content.JOURNAL.ids(space(arguments).in(node.spaces())));
            case INITIALIZE_ORDERS, ORDER, READ_ORDERS, READ_WORK, ANSWER_TO_ORDER, DISCARD_HELD_ORDERS ->
                orders.run(command, arguments);
            case DESCRIBE -> describe();
            case SET_CLOCK -> done(() -> node.setClockOffset(Long.parseLong(arguments.get(0))));
            case STATS -> node.spaces().stats();
            case CLOSE ->
                done(() -> {
                    traffic.stop();
                    node.close();
                });
            default -> node.run(command, arguments);
        };
    }

    private static String done(Reports.Call call) throws Exception {
        call.run();
        return "";
    }

    private static SpaceName space(List<String> arguments) {
        return SpaceName.valueOf(arguments.get(0));
    }

    private void writeMany(SpaceName space, int count) {
        for (int index = 0; index < count; index++) {
            writes.certain(space);
        }
    }

    /** A client takes the status STORED for a confirmation in half of the cases, as a user who looks at an icon does. */
    private String writeAndConfirm(SpaceName name) throws Exception {
        Space space = name.in(node.spaces());
        Writes.Pending change = writes.certain(name);
        String token = space.readToken().toText();
        if (node.isServer() || ThreadLocalRandom.current().nextBoolean()) {
            change.confirmation().get(Node.SHORT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } else if (!Waits.within(Node.SHORT_WAIT, () -> space.sync().status().state() == SyncStatus.State.STORED)) {
            throw new TimeoutException();
        }
        return change.id() + " " + token;
    }

    private boolean has(List<String> arguments) {
        return Content.JOURNAL.ids(space(arguments).in(node.spaces())).contains(arguments.get(1));
    }

    /** A failover can take the change away between the wait and the read, so a missing change is looked for twice. */
    private Object hasAfterToken(List<String> arguments) throws InterruptedException {
        Space space = space(arguments).in(node.spaces());
        ReadToken token = ReadToken.parse(arguments.get(2));
        for (int attempt = 0; attempt < 2; attempt++) {
            if (!space.await(token, Duration.ofSeconds(1))) {
                return "late";
            } else if (has(arguments)) {
                return true;
            }
        }
        return false;
    }

    private String describe() {
        List<String> parts = new ArrayList<>();
        for (SpaceName name : SpaceName.values()) {
            Space space = name.in(node.spaces());
            Content content = Content.ofLive(space);
            Optional<String> unsettled = node.unsettled(name, content).or(() -> listeners.lagging(name, content));
            if (unsettled.isEmpty()) {
                Reads.checkValues(name, content);
            }
            String objects = name == SpaceName.IMPORTED ? ", " + Imports.countObjects(space) + " objects" : "";
            parts.add(name + "=" + content.fingerprint() + objects
                    + unsettled.map(reason -> " UNSETTLED: " + reason).orElse(""));
        }
        if (writes.waiting() > 0) {
            parts.add("confirmations=UNSETTLED: " + writes.waiting() + " are still waiting");
        }
        return String.join(";;", parts);
    }
}
