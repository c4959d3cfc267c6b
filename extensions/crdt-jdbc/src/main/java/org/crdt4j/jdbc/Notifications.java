// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.util.Base64;
import java.util.List;
import org.crdt4j.spaces.store.Store;

/**
 * What processes tell each other by NOTIFY. A message is lines: {@code changed}, tag, writer and the spaces; or {@code signal}, the space and
 * Base64. Other kinds are ignored, such as {@code probe}, with which a store tests whether it hears itself.
 *
 * <p>A payload has less than 8,000 bytes, so a message goes in pieces, {@code SENDER INDEX COUNT TEXT}. PostgreSQL delivers those of one
 * transaction together and in order. The content of changes never travels this way.
 */
final class Notifications {
    /** A character has at most three bytes. */
    private static final int PIECE_CHARS = 2_600;

    private static final int MAX_MESSAGE_CHARS = 4 << 20;

    private final String sender = Long.toHexString(JdbcLease.RANDOM.nextLong());

    /* Only the listening thread uses these. */
    private StringBuilder received = new StringBuilder();
    private int expected;

    String[] ofChanges(List<String> spaces, long tag, long writer) {
        return spaces.isEmpty()
                ? new String[0]
                : pieces("changed\n" + tag + "\n" + writer + "\n" + String.join("\n", spaces));
    }

    String[] ofSignal(String space, byte[] data) {
        return pieces("signal\n" + space + "\n" + Base64.getEncoder().encodeToString(data));
    }

    String[] ofProbe() {
        return pieces("probe");
    }

    private String[] pieces(String message) {
        String[] pieces = new String[(message.length() + PIECE_CHARS - 1) / PIECE_CHARS];
        for (int index = 0; index < pieces.length; index++) {
            String text = message.substring(boundary(message, index), boundary(message, index + 1));
            pieces[index] = sender + " " + index + " " + pieces.length + " " + text;
        }
        return pieces;
    }

    private static int boundary(String message, int piece) {
        int at = Math.min(message.length(), piece * PIECE_CHARS);
        return at < message.length() && Character.isLowSurrogate(message.charAt(at)) ? at - 1 : at;
    }

    /** Takes a piece. Those of this store are left out, since its listeners were told directly. */
    void receive(String payload, Store.Listener listener) {
        String[] fields = payload.split(" ", 4);
        if (fields.length < 4 || fields[0].equals(sender)) {
            return;
        }
        try {
            int index = Integer.parseInt(fields[1]);
            if (index == 0) {
                received = new StringBuilder();
                expected = 0;
            }
            if (index == expected && received.length() < MAX_MESSAGE_CHARS) {
                received.append(fields[3]);
                if (++expected == Integer.parseInt(fields[2])) {
                    deliver(received.toString().split("\n", -1), listener);
                }
            }
        } catch (IllegalArgumentException malformed) {
            Listeners.LOG.log(Level.DEBUG, "a notification is malformed", malformed);
        }
    }

    private static void deliver(String[] lines, Store.Listener listener) {
        if (lines[0].equals("changed")) {
            for (int index = 3; index < lines.length; index++) {
                listener.changed(Store.checkSpace(lines[index]), Long.parseLong(lines[1]), Long.parseLong(lines[2]));
            }
        } else if (lines[0].equals("signal") && lines.length == 3) {
            byte[] data = Base64.getDecoder().decode(lines[2]);
            if (data.length <= Store.MAX_SIGNAL_BYTES) {
                listener.signalled(Store.checkSpace(lines[1]), data);
            }
        }
    }
}
