// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.exchange.ExchangeFile;

/** Compares the classes of replicas with those of stored data, for exports and for the modules that keep replicas in a log. */
@InternalApi
public final class ReplicaClasses {

    private ReplicaClasses() {}

    /** {@return the codec that a builder has been given} */
    public static Codec codecOf(ReplicaBuilder settings) {
        return settings.codec;
    }

    /** Like {@link Replica#exportTo}, for a replica whose data may also have classes that it has not registered. */
    public static void export(Replica replica, ClassLayouts classes, Path file) {
        replica.exportTo(file, classes);
    }

    /**
     * Refuses an export that has a value which some classes would read wrongly.
     *
     * @param settings supplies new builders with the codec and the types of the importer
     * @throws org.crdt4j.error.IncompatibleTypeException if it has such a value
     */
    public static void checkImport(Path file, ClassLayouts classes, Supplier<ReplicaBuilder> settings) {
        checkImport(ExchangeFile.open(file), classes, settings);
    }

    static void checkImport(ExchangeFile export, ClassLayouts classes, Supplier<ReplicaBuilder> settings) {
        ClassLayouts ofFile = export.classes().heededBy(settings.get().codec);
        List<ClassConflict> conflicts = classes.conflictsWith(ofFile);
        Optional<ClassConflict> affecting = conflicts.isEmpty()
                ? Optional.empty()
                : firstAffecting(conflicts, settings.get(), export::forEachMessage);
        if (affecting.isPresent()) {
            throw affecting.get().refusalOf(export.toString());
        }
    }

    /**
     * Finds out whether conflicts matter for some data, by reading it into a replica that is then discarded.
     *
     * @param conflicts at least one
     * @param settings a new builder with the codec and the types that would read the data
     * @param messages passes all messages of the data to its argument
     * @return a conflict of a class that has a value in the data, or any of them if a part of the data cannot be examined
     */
    public static Optional<ClassConflict> firstAffecting(
            List<ClassConflict> conflicts, ReplicaBuilder settings, Consumer<Consumer<byte[]>> messages) {
        Set<Integer> read = new HashSet<>();
        ReplicaLog.copy(settings).codec(settings.codec.reportingClasses(read::add));
        boolean[] isExamined = {true};
        try (Replica trial = settings.open()) {
            ReplicaLog log = ReplicaLog.of(trial);
            messages.accept(message -> {
                try {
                    isExamined[0] &= log.replayOne(message).refusals().isEmpty();
                } catch (CrdtException refusal) {
                    isExamined[0] = false;
                }
            });
            isExamined[0] &= trial.unreadable().isEmpty();
        }
        return conflicts.stream()
                .filter(conflict -> read.contains(conflict.here().id()))
                .findFirst()
                .or(() -> isExamined[0] ? Optional.empty() : Optional.of(conflicts.get(0)));
    }
}
