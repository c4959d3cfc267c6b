// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.console;

import java.io.Console;
import java.io.PrintStream;

/** Shows the progress of a long task: a bar that is redrawn in a terminal, otherwise a line for each tenth. Not thread-safe. */
public final class Progress {

    private static final int WIDTH = 30;
    private static final int TENTH = 10;

    private final PrintStream out;
    private final boolean terminal;
    private String phase = "";
    private int percent;
    private int lastLine = -1;
    private int drawn;

    /**
     * Creates a display at 0 %.
     *
     * @param out where it is shown
     * @param terminal whether {@code out} is a terminal, so that a line can be redrawn
     */
    public Progress(PrintStream out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    /**
     * Returns whether this process runs interactively.
     *
     * @return true if input and output are a terminal that can redraw a line
     */
    @SuppressWarnings("SystemConsoleNull") // JDK 25 has no console without a terminal
    public static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal() && !"dumb".equals(System.getenv("TERM"));
    }

    /**
     * Sets the name of the current phase.
     *
     * @param newPhase a few words
     */
    public void phase(String newPhase) {
        phase = newPhase;
        show();
    }

    /**
     * Sets how much of the task is done.
     *
     * @param done the finished units
     * @param of all units
     */
    public void done(long done, long of) {
        percent = of == 0 ? 100 : (int) (100 * done / of);
        show();
    }

    private void show() {
        if (terminal) {
            int full = WIDTH * percent / 100;
            draw("[" + "#".repeat(full) + ".".repeat(WIDTH - full) + "] " + percent + " %  " + phase);
        } else if (percent / TENTH != lastLine) {
            lastLine = percent / TENTH;
            out.println(String.format("%3d %%  %s", percent, phase));
        }
    }

    /** Removes the bar. */
    public void clear() {
        if (terminal) {
            draw("");
            out.print('\r');
            out.flush();
        }
    }

    private void draw(String line) {
        out.print('\r' + line + " ".repeat(Math.max(0, drawn - line.length())));
        out.flush();
        drawn = line.length();
    }
}
