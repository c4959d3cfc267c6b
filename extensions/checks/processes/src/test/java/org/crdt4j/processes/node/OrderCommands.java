// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.Orders;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;

/** Runs the commands that concern {@link Orders}. It calls only what 0.4.0 has. Thread-safe. */
final class OrderCommands {

    private final Node node;
    private final Map<String, CompletableFuture<Void>> answers = new ConcurrentHashMap<>();

    OrderCommands(Node node) {
        this.node = node;
    }

    /** Adds the rules of the orders to an endpoint. */
    static void addRules(SpaceEndpoint.Builder<String> endpoint) {
        endpoint.rule(OrderCommands::judge).rule(UploadRule.readOnly(Orders.SHEET, Orders.Sheet.class, "price"));
    }

    private static Verdict judge(String user, Upload upload) {
        if (!upload.space().equals(SpaceName.ORDERS.name())) {
            return Verdict.accept();
        } else if (!Orders.NAMES.containsAll(upload.names())) {
            Reports.violation(Promise.RULES, "the rule is asked about " + upload.names() + " for " + user);
        }
        return Orders.hasMark(upload.after()) ? Verdict.refuse("it has a mark") : Verdict.accept();
    }

    Object run(Command command, List<String> arguments) throws Exception {
        Space space = SpaceName.ORDERS.in(node.spaces());
        switch (command) {
            case INITIALIZE_ORDERS ->
                await(space.confirm(() -> space.initialize(all -> Orders.writeDefaults(all, arguments.get(0)))));
            case ORDER -> order(space, arguments);
            case READ_ORDERS -> {
                return read(space);
            }
            case READ_WORK -> {
                return readWork(space);
            }
            case ANSWER_TO_ORDER -> {
                return answers.getOrDefault(arguments.get(0), new CompletableFuture<>())
                        .handle((done, failure) -> failure == null ? "stored" : kindOf(failure))
                        .getNow("waiting");
            }
            case DISCARD_HELD_ORDERS ->
                space.sync().setAside().stream()
                        .filter(work -> work.reason().kind() == SyncReason.Kind.LIMIT)
                        .forEach(SetAsideWork::discard);
            default -> throw new IllegalArgumentException(command + " does not concern the orders");
        }
        return "";
    }

    /* A piece can return to its space between the list and its read. Any other failure leaves the list as it was, and is thrown. */
    private static String readWork(Space space) {
        while (true) {
            List<SetAsideWork> listed = space.sync().setAside();
            try {
                return listed.stream()
                        .flatMap(work -> Orders.read(work.read()).stream())
                        .collect(Collectors.joining(","));
            } catch (IllegalStateException failure) {
                if (space.sync().setAside().equals(listed)) {
                    throw failure;
                }
            }
        }
    }

    private void order(Space space, List<String> arguments) throws Exception {
        String id = arguments.get(0);
        Orders.Sort sort = Orders.Sort.valueOf(arguments.get(1));
        List<Orders.Part> parts =
                Stream.of(arguments.get(2).split(",")).map(Orders.Part::valueOf).toList();
        CompletableFuture<CompletableFuture<Void>> saved = new CompletableFuture<>();
        Runnable change =
                () -> saved.complete(space.confirm(() -> space.update(all -> Orders.write(all, id, sort, parts))));
        if (node.hasServer()) {
            answers.put(id, space.sync().confirm(change));
        } else {
            change.run();
        }
        await(saved.join());
        if (node.setup.expires()) {
            space.set(Orders.BRIEF).add(id);
        }
    }

    private String read(Space space) throws Exception {
        if (node.isServer()) {
            node.catchUp(space);
        }
        return space.updateAndGet(all -> {
            if (Orders.hasWrongContent(all)) {
                Reports.violation(Promise.RULES, node.name + " has refused content, or initial content twice");
            }
            return String.join(",", Orders.read(all));
        });
    }

    private static void await(CompletableFuture<Void> future) throws Exception {
        future.get(Waits.LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String kindOf(Throwable failure) {
        if (failure instanceof CompletionException) {
            return kindOf(failure.getCause());
        }
        return failure instanceof SyncException refusal
                ? refusal.reason().kind().name()
                : failure.toString();
    }
}
