// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.crdt4j.crdt.Causal;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.sequence.Text;

/**
 * The recorded editing session of one author. NOTICE.md beside the files describes their origin and format.
 *
 * @param patches the edits, in order
 * @param end the text that they lead to
 */
public record Recording(List<Patch> patches, String end) {

    /** The name of a scientific paper that was typed key by key. */
    public static final String PAPER = "automerge-paper";

    /** The name of a source file that was edited in an IDE, with pastes and replacements. */
    public static final String PROGRAM = "sveltecomponent";

    /**
     * One edit.
     *
     * @param position where it is made
     * @param deleted how many characters are deleted there
     * @param inserted the text that is then inserted there
     */
    public record Patch(int position, int deleted, String inserted) {

        /** Makes the edit, and returns its delta. */
        public Causal<SequenceStore> applyTo(Text text) {
            if (deleted == 0) {
                return text.insert(position, inserted);
            }
            int until = position + deleted;
            return inserted.isEmpty() ? text.delete(position, until) : text.replace(position, until, inserted);
        }

        /** Makes the edit through the handle of a replica. */
        public void applyTo(ReplicatedText text) {
            text.replace(position, position + deleted, inserted);
        }
    }

    /** Reads one of the bundled sessions. */
    public static Recording read(String name) throws IOException {
        ByteArrayInputStream bytes;
        try (InputStream file =
                Objects.requireNonNull(Recording.class.getResourceAsStream(name + ".session.gz"), name)) {
            bytes = new ByteArrayInputStream(new GZIPInputStream(file).readAllBytes());
        }
        String end = text(bytes);
        List<Patch> patches = new ArrayList<>();
        for (int left = number(bytes); left > 0; left--) {
            number(bytes); // the author
            for (int parents = number(bytes); parents > 0; parents--) {
                number(bytes);
            }
            for (int more = number(bytes); more > 0; more--) {
                patches.add(new Patch(number(bytes), number(bytes), text(bytes)));
            }
        }
        return new Recording(patches, end);
    }

    /** Throws if a text is not the one that the session leads to. */
    public void check(String typed) {
        if (!typed.equals(end)) {
            throw new IllegalStateException("the session does not lead to its text");
        }
    }

    static int number(ByteArrayInputStream bytes) {
        int next = bytes.read();
        int number = next & 0x7F;
        for (int shift = 7; next > 0x7F; shift += 7) {
            next = bytes.read();
            number |= (next & 0x7F) << shift;
        }
        return number;
    }

    static String text(ByteArrayInputStream bytes) throws IOException {
        return new String(bytes.readNBytes(number(bytes)), StandardCharsets.UTF_8);
    }
}
