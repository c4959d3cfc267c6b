// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.parts;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.exchange.ExchangeFile;

/** Finds out whether conflicts between classes matter for some data, by reading it into a replica that is then discarded. */
public final class ClassCheck {

    private ClassCheck() {}

    /**
     * Refuses an export that has a value which some classes would read wrongly.
     *
     * @param settings of a new builder with the codec and the types of the importer
     * @throws org.crdt4j.error.IncompatibleTypeException if it has such a value
     */
    public static void checkImport(ExchangeFile export, ClassLayouts classes, BuilderParts settings) {
        ClassLayouts ofFile = export.classes().heededBy(settings.codec());
        List<ClassConflict> conflicts = classes.conflictsWith(ofFile);
        Optional<ClassConflict> affecting =
                conflicts.isEmpty() ? Optional.empty() : firstAffecting(conflicts, settings, export::forEachMessage);
        if (affecting.isPresent()) {
            throw affecting.get().refusalOf(export.toString());
        }
    }

    /** Returns a conflict of a class that has a value in some messages, or any of them if a part of the messages cannot be examined. */
    public static Optional<ClassConflict> firstAffecting(
            List<ClassConflict> conflicts, BuilderParts settings, Consumer<Consumer<byte[]>> messages) {
        Set<Integer> read = new HashSet<>();
        boolean[] isExamined = {true};
        try (ReplicaParts trial = settings.openCopy(settings.codec().reportingClasses(read::add))) {
            messages.accept(message -> {
                try {
                    Reaction reaction = trial.lock().receiving(() -> trial.receiveTrusted(message));
                    isExamined[0] &= reaction.refusals().isEmpty();
                } catch (CrdtException refusal) {
                    isExamined[0] = false;
                }
            });
            isExamined[0] &= trial.refusals().isEmpty();
        }
        return conflicts.stream()
                .filter(conflict -> read.contains(conflict.here().id()))
                .findFirst()
                .or(() -> isExamined[0] ? Optional.empty() : Optional.of(conflicts.get(0)));
    }
}
