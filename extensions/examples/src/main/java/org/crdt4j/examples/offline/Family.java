// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.offline;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.history.Revision;
import org.crdt4j.spaces.history.SpaceHistory;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;
import org.crdt4j.spaces.sync.SyncStatus;

/** A server and the devices of Ann and Bob, with their files in a temporary directory, and what the page shows of them. Thread-safe. */
final class Family implements AutoCloseable {

    private static final List<String> USERS = List.of("Ann", "Bob");
    private static final int REVISIONS = 30;
    private static final int MAX_ITEM_LENGTH = 100;

    record ListView(List<String> items, SyncStatus.State state, boolean hasUnsent, String reason) {}

    record WorkView(String space, long millis, String reason, List<String> items, List<String> removed) {}

    /** A device. It also asks for the private list of the other user, and is denied. */
    record DeviceView(
            String user,
            boolean online,
            ListView family,
            ListView own,
            ListView other,
            boolean member,
            List<WorkView> setAside) {}

    record Step(long revision, long millis, String author, List<String> added, List<String> removed) {}

    record View(List<DeviceView> devices, List<String> stored, List<Step> history) {}

    private record Device(Spaces lists, NetworkSwitch network) {}

    private final Path directory;
    private final ShoppingLists.Server server;
    private final Map<String, Device> devices = new LinkedHashMap<>();
    private final Set<String> members = ConcurrentHashMap.newKeySet();

    /* A revision never changes. */
    private final Map<Long, Step> steps = new HashMap<>();

    Family() throws IOException {
        directory = Files.createTempDirectory("crdt-offline");
        Map<String, String> usersByToken = new LinkedHashMap<>();
        USERS.forEach(user -> usersByToken.put(UUID.randomUUID().toString(), user));
        members.addAll(USERS);
        server = ShoppingLists.Server.start(directory.resolve("server.db"), 0, usersByToken, members);
        URI address = URI.create("ws://127.0.0.1:" + server.sockets().port() + "/spaces");
        usersByToken.forEach((token, user) -> {
            NetworkSwitch network = new NetworkSwitch(ClientNetwork.webSocket(address));
            Spaces lists = ShoppingLists.openDevice(user, directory.resolve(user + ".db"), network, token);
            devices.put(user, new Device(lists, network));
        });
        add("Ann", "family", "Milk");
        add("Ann", "own", "A present for Bob");
        add("Bob", "own", "Guitar strings");
    }

    private Device device(String user) {
        Device device = devices.get(user);
        if (device == null) {
            throw new IllegalArgumentException("the users are " + USERS);
        }
        return device;
    }

    Space list(String user, String which) {
        return device(user)
                .lists
                .space(
                        switch (which) {
                            case "family" -> ShoppingLists.FAMILY;
                            case "own" -> ShoppingLists.listOf(user);
                            default -> throw new IllegalArgumentException("the lists are family and own");
                        });
    }

    void add(String user, String list, String item) {
        if (item.isBlank() || item.length() > MAX_ITEM_LENGTH) {
            throw new IllegalArgumentException("an item has 1 to " + MAX_ITEM_LENGTH + " characters");
        }
        ShoppingLists.add(list(user, list), item.strip());
    }

    void remove(String user, String list, List<String> shown, int index) {
        if (index < 0 || index >= shown.size()) {
            throw new IllegalArgumentException("the list shows no item " + index);
        }
        ShoppingLists.remove(list(user, list), shown, index);
    }

    void switchNetwork(String user, boolean on) {
        device(user).network.set(on);
        device(user).lists.reconnect();
    }

    /** Grants or revokes the access of a user to the family list. */
    void switchAccess(String user, boolean on) {
        Device _ = device(user); // refuses an unknown user
        if (on) {
            members.add(user);
        } else {
            members.remove(user);
        }
        server.endpoint().accessChanged(ShoppingLists.FAMILY);
    }

    synchronized void discard(String user) {
        device(user).lists.sync().setAside().forEach(SetAsideWork::discard);
    }

    synchronized void restore(long revision) {
        if (!steps.containsKey(revision)) {
            throw new IllegalArgumentException("the history shows no revision " + revision);
        }
        server.restore(ShoppingLists.FAMILY, revision);
    }

    synchronized View view() {
        Space family = server.spaces().space(ShoppingLists.FAMILY);
        SpaceHistory history = family.history();
        List<Step> shown = history.revisions(REVISIONS).stream()
                .map(revision -> steps.computeIfAbsent(revision.number(), number -> step(history, revision)))
                .toList();
        return new View(USERS.stream().map(this::view).toList(), ShoppingLists.items(family), shown);
    }

    private DeviceView view(String user) {
        Device device = device(user);
        Space other = device.lists.space(ShoppingLists.listOf(USERS.get(1 - USERS.indexOf(user))));
        return new DeviceView(
                user,
                device.network.isOn(),
                view(list(user, "family")),
                view(list(user, "own")),
                view(other),
                members.contains(user),
                setAside(device));
    }

    private static List<WorkView> setAside(Device device) {
        List<WorkView> views = new ArrayList<>();
        for (SetAsideWork work : device.lists.sync().setAside()) {
            try {
                ReplicaObjects written = work.read();
                views.add(new WorkView(
                        work.space(),
                        work.time().toEpochMilli(),
                        describe(work.reason()),
                        ShoppingLists.items(written),
                        ShoppingLists.removed(written)));
            } catch (IllegalStateException returned) { // it has just gone back to its list
            }
        }
        return views;
    }

    /* An app chooses its words by the kind of a reason. */
    private static String describe(SyncReason reason) {
        return switch (reason.kind()) {
            case CONNECTING -> "Connecting.";
            case NO_NETWORK -> "There is no network.";
            case NO_ACCESS -> "The server does not let this user read the list.";
            case RULE -> "The server has refused it: " + reason.message();
            default -> reason.kind() + ": " + reason.message();
        };
    }

    private static ListView view(Space list) {
        SyncReport report = list.sync().report();
        String reason = report.reason().map(Family::describe).orElse("");
        return new ListView(
                ShoppingLists.items(list), report.state(), report.status().hasUnsent(), reason);
    }

    private static Step step(SpaceHistory history, Revision revision) {
        long number = revision.number();
        List<String> before = number == 1 ? List.of() : ShoppingLists.items(history.at(number - 1));
        List<String> after = ShoppingLists.items(history.at(number));
        return new Step(
                number,
                revision.time().toEpochMilli(),
                revision.author(),
                without(after, before),
                without(before, after));
    }

    private static List<String> without(List<String> items, List<String> others) {
        List<String> rest = new ArrayList<>(items);
        others.forEach(rest::remove);
        return rest;
    }

    @Override
    public void close() throws IOException {
        devices.values().forEach(device -> device.lists.close());
        server.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
