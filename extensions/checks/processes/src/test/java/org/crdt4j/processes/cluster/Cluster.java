// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.model.AccessRules;
import org.crdt4j.processes.verdict.Ledger;
import org.crdt4j.released.ReleasedVersion;

/** The servers, devices and databases of one round. One thread controls it; others may only pick processes and send them commands. */
public final class Cluster implements AutoCloseable {
    private final Setup setup;
    private final Ledger ledger = new Ledger();
    private final EventLog log;
    private final Database database;
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<Device> devices = new CopyOnWriteArrayList<>();
    private final List<Device> visitors = new CopyOnWriteArrayList<>();
    private final Thread atExit = new Thread(() -> all().forEach(Member::close));

    /** Starts the database. */
    public Cluster(Setup setup) throws IOException {
        this.setup = setup;
        log = new EventLog(setup.folder());
        database = new Database(setup.usesPgBouncer());
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Starts the processes, and their traffic. */
    public void start(int serverCount, List<String> users) throws IOException {
        for (int number = 1; number <= serverCount; number++) {
            servers.add(new Server(this, "server" + number));
        }
        for (String user : users) {
            devices.add(new Device(this, user, user));
        }
        for (Member member : members()) {
            member.launch();
        }
        for (int index = 0; index < devices.size(); index++) {
            devices.get(index).use(servers.get(index % serverCount));
            devices.get(index).goOnline();
        }
        members().forEach(member -> member.process().call(Command.START_TRAFFIC));
    }

    /** Starts a server without traffic, which knows only what the database has. */
    public Server addIdleServer() throws IOException {
        Server server = new Server(this, "server" + (servers.size() + 1));
        server.launch();
        servers.add(server);
        return server;
    }

    /** Starts a further device of a user with a copy of a file. */
    public void addDevice(String user, Path file) throws IOException {
        Device device = new Device(this, user + (devices.size() + 1), user);
        device.restore(file);
        device.use(servers.get(0));
        device.start();
        devices.add(device);
    }

    /** Starts a further device of a user with an earlier release, and without traffic. */
    public Device addDeviceOfRelease(String user, ReleasedVersion release) throws IOException {
        Device device = new Device(this, user + (devices.size() + 1), user);
        device.use(servers.get(0));
        device.launchRelease(release);
        devices.add(device);
        return device;
    }

    /** Returns the device of a new user, which is not started. It is no member, so only the fault that has asked for it uses it. */
    public Device addVisitor() throws IOException {
        String name = "cy" + (visitors.size() + 1);
        Device device = new Device(this, name, name);
        visitors.add(device);
        return device;
    }

    private List<Member> all() {
        return Stream.concat(members().stream(), visitors.stream()).toList();
    }

    /** Sends the new connections of all devices to one server, as a load balancer does when the others are about to end. */
    public void routeDevicesTo(Server server) {
        devices.forEach(device -> device.use(server));
    }

    /** Returns a server that is not this one. */
    public Server otherThan(Server server) {
        return servers.get((servers.indexOf(server) + 1) % servers.size());
    }

    public Setup setup() {
        return setup;
    }

    public Ledger ledger() {
        return ledger;
    }

    public EventLog log() {
        return log;
    }

    public Database database() {
        return database;
    }

    public AccessRules accessRules() {
        return new AccessRules(setup.folder());
    }

    public List<Server> servers() {
        return servers;
    }

    public List<Device> devices() {
        return devices;
    }

    public List<Member> members() {
        return Stream.<Member>concat(servers.stream(), devices.stream()).toList();
    }

    /** Returns the threads of all processes. */
    public String threads() throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (Member member : members()) {
            if (member.process() != null) {
                all.append(member.process().threads(setup.folder()));
            }
        }
        return all.toString();
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(atExit);
        try (log;
                database) {
            all().forEach(Member::close);
        }
    }
}
