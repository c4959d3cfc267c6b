// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.node.Main;
import org.crdt4j.processes.verdict.Author;
import org.crdt4j.released.ReleasedVersion;

/** A server or a device. It outlasts its processes. */
public abstract class Member implements AutoCloseable {
    final Cluster cluster;
    private final String name;
    private final Link link = new Link();
    private int starts;
    private volatile NodeProcess process;

    Member(Cluster cluster, String name) throws IOException {
        this.cluster = cluster;
        this.name = name;
    }

    /** Returns the arguments of {@link Main} for a process with a name. */
    abstract List<String> arguments(String processName);

    public final String name() {
        return name;
    }

    /** Returns the way to the database, or to a server. */
    public final Link link() {
        return link;
    }

    public final NodeProcess process() {
        return process;
    }

    /** Starts a process without waiting for it. The previous one must have ended. */
    final void launch() throws IOException {
        launch(System.getProperty("java.class.path"), cluster.setup());
    }

    /** Starts a process with the classes of a release in place of today's, and without traffic. */
    final void launchRelease(ReleasedVersion release) throws IOException {
        List<String> classPath = new ArrayList<>();
        for (String module : List.of("crdt-core", "crdt-spaces", "crdt-jdbc")) {
            classPath.add(release.jar(module).toRealPath().toString());
        }
        classPath.add(System.getProperty("java.class.path"));
        launch(String.join(File.pathSeparator, classPath), cluster.setup());
    }

    private void launch(String classPath, Setup setup) throws IOException {
        Author author = new Author(name + "." + ++starts, name, this instanceof Server);
        process = new NodeProcess(author, classPath, arguments(author.name()), setup, cluster.ledger(), cluster.log());
    }

    /** Starts a process with random traffic, and waits for it. The previous one must have ended. */
    public final void start() throws IOException {
        launch();
        process.call(Command.START_TRAFFIC);
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
        }
        link.close();
    }
}
