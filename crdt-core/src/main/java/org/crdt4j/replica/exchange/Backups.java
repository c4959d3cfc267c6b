// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;

/**
 * Keeps the exports of one replica from replacing a file with changes that they lack. The file is read when the new export is on the disk,
 * since another process may have replaced it meanwhile. Thread-safe.
 */
public final class Backups {

    private final Codec codec;
    private final Supplier<VersionVector> version;

    /* Held from reading a file to replacing it, so that exports of this replica which overlap do not overtake each other. */
    private final Lock turn = new ReentrantLock();

    /** Creates the check for a replica. The supplier gives its version with the retired IDs, as an export has it. */
    public Backups(Codec codec, Supplier<VersionVector> version) {
        this.codec = codec;
        this.version = version;
    }

    /**
     * Returns the placement for an export that starts after this call.
     *
     * @param remedy tells the application what to do if the file has other changes
     */
    public ExchangeFile.Placement begin(String remedy) {
        VersionVector exported = version.get();
        return (part, file) -> {
            turn.lock();
            try {
                place(part, file, exported, remedy);
            } finally {
                turn.unlock();
            }
        };
    }

    private void place(Path part, Path file, VersionVector exported, String remedy) throws IOException {
        VersionVector present = versionOf(file)
                .orElseThrow(() -> refusal(
                        part,
                        file,
                        "is an export of a newer release, or exceeds the limits of this codec",
                        "Export to another name, or move the file away"));
        if (exported.covers(present)) {
            ExchangeFile.replace(part, file);
        } else if (present.covers(exported) && version.get().covers(present)) {
            Files.delete(part); // an export that started later has ended first, and has all of this one
        } else {
            throw refusal(part, file, "has changes that this export lacks", remedy);
        }
    }

    /* The refused export is kept, since it may be the only copy of other changes. */
    private static IllegalStateException refusal(Path part, Path file, String cause, String remedy) {
        Path beside = ExchangeFile.incompleteOf(file);
        IllegalStateException refusal = new IllegalStateException(
                file + " " + cause + ", so it is unchanged, and the new export is in " + beside + ". " + remedy);
        try {
            ExchangeFile.replace(part, beside);
        } catch (IOException e) {
            refusal.addSuppressed(e);
        }
        return refusal;
    }

    /* A file that no replica could import has no changes. The result is empty if only this replica cannot tell what it has. */
    private Optional<VersionVector> versionOf(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.of(VersionVector.empty());
        }
        Claims claims = new Claims();
        try {
            ExchangeFile.readAll(file, claims);
        } catch (CorruptDataException _) {
            return ExchangeFile.isOfNewerRelease(file) ? Optional.empty() : Optional.of(VersionVector.empty());
        }
        return claims.isKnown ? Optional.of(claims.events) : Optional.empty();
    }

    /** Collects the version that the messages of an export claim. */
    private final class Claims implements Consumer<byte[]> {

        private VersionVector events = VersionVector.empty();

        /* The last message has the version, so earlier ones may be beyond the limits of the codec. */
        private boolean isKnown = true;

        @Override
        public void accept(byte[] message) {
            try {
                events = events.join(claimOf(message));
                isKnown = true;
            } catch (CrdtException _) {
                isKnown = false;
            }
        }

        private VersionVector claimOf(byte[] message) {
            return switch (codec.decode(MessageFormat.INSTANCE, message)) {
                case Message.Capabilities outer when outer.enclosed() != null -> claimOf(outer.enclosed());
                case Message.Advance end -> end.header();
                case Message.Events replayed -> // early releases could export single events
                    replayed.events().stream()
                            .map(event -> VersionVector.of(event.origin(), event.last()))
                            .reduce(VersionVector.empty(), VersionVector::join);
                case Message.RangeRows rows -> rows.range().header();
                case Message.Piece piece
                when piece.closing() instanceof Message.RangeRows rows ->
                    rows.range().header();
                default -> VersionVector.empty();
            };
        }
    }
}
