// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A network namespace that begins without interfaces or routes. It has no name, and exists only as long as its processes. These end when their
 * input is closed, so nothing stays behind even if the test is killed.
 */
final class Namespace implements AutoCloseable {
    private final Process holder;
    private final List<Process> processes = new ArrayList<>();

    /** Makes a namespace, or throws if this machine or this user cannot. */
    Namespace() throws IOException {
        holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo made; exec cat")
                .redirectErrorStream(true)
                .start();
        processes.add(holder);
        // Until this line arrives, the process may still be in the network of the machine.
        String answer = holder.inputReader(UTF_8).readLine();
        if (!"made".equals(answer)) {
            close();
            throw new IOException(answer);
        }
    }

    /** Returns the number by which {@code ip} knows this namespace. */
    long id() {
        if (!holder.isAlive()) {
            throw new IllegalStateException("the namespace has been removed");
        }
        return holder.pid();
    }

    /** Starts a program that ends with this namespace. */
    Process start(ProcessBuilder program) throws IOException {
        List<String> command = new ArrayList<>(List.of("nsenter", "--target", Long.toString(id()), "--net"));
        command.addAll(program.command());
        program.environment().merge("PATH", "/usr/sbin:/sbin", (path, more) -> path + ":" + more);
        Process process = program.command(command).start();
        processes.add(process);
        return process;
    }

    /** Runs a shell script, and returns its output. */
    String run(String script) {
        try {
            Process shell = start(new ProcessBuilder("sh", "-e").redirectErrorStream(true));
            try (OutputStream input = shell.getOutputStream()) {
                input.write((script + "\n").getBytes(UTF_8));
            }
            String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
            if (shell.onExit().join().exitValue() != 0) {
                throw new IOException(script + "\n" + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
