// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The program of a child. It reads lines with a number and a command. It prints "=" with that number and the answer, "!" with that number and
 * a failure, or "#" with the ordinal of an event and the number of a write. All other output goes to the error stream.
 */
final class ChildMain implements Event.Sink {

    private static final int DIGITS = 6;

    private final FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    private final byte[] eventLine = ("#" + "0".repeat(1 + DIGITS) + "\n").getBytes(StandardCharsets.UTF_8);

    @SuppressWarnings("CatchAndPrintStackTrace") // the test reads the error stream
    public static void main(String[] arguments) throws IOException {
        System.setOut(System.err);
        ChildMain child = new ChildMain();
        try {
            child.serve(new Service(arguments[0], List.of(arguments).subList(1, arguments.length), child));
        } catch (RuntimeException | Error failure) {
            failure.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1); // no child outlives the test
        }
    }

    /* The test sends nothing during a shortage, so this thread then waits without allocating. A command that hangs holds up no other. */
    private void serve(Service service) throws IOException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] fields = line.split(" ", 2);
            Thread thread = new Thread(() -> answer(service, fields[0], fields[1]), "command " + fields[1]);
            thread.start();
        }
    }

    private void answer(Service service, String number, String command) {
        String line;
        try {
            line = "=" + number + " " + service.answer(command);
        } catch (RuntimeException | Error failure) {
            failure.printStackTrace();
            line = "!" + number + " " + failure;
        }
        print((line.replaceAll("\\R", " ") + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // a digit needs no heap
    public synchronized void record(Event event, int write) {
        eventLine[1] = (byte) ('0' + event.ordinal());
        int rest = write;
        for (int place = 1 + DIGITS; place > 1; place--) {
            eventLine[place] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        print(eventLine);
    }

    private synchronized void print(byte[] line) {
        try {
            out.write(line);
        } catch (IOException testHasEnded) {
            Runtime.getRuntime().halt(1);
        }
    }
}
