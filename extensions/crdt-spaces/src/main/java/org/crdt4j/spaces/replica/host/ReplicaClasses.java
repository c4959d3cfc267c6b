// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.exchange.ExchangeFile;
import org.crdt4j.replica.parts.ClassCheck;

/** Compares the classes of replicas with those of stored data, for exports and for the modules that keep replicas in a log. */
@InternalApi
public final class ReplicaClasses {

    private ReplicaClasses() {}

    /** Like {@link Replica#exportTo}, for a replica whose data may also have classes that it has not registered. */
    public static void export(Replica replica, ClassLayouts classes, Path file) {
        replica.parts().exportTo(file, classes);
    }

    /** Like {@link #export}, but keeps a file with changes that the replica lacks, and throws an exception that ends with the remedy. */
    public static void backUp(Replica replica, ClassLayouts classes, Path file, String remedy) {
        replica.parts().backUpTo(file, classes, remedy);
    }

    /** Like {@link Replica#deltasSince}, without descriptions of classes, for a log that has one description for all its messages. */
    public static List<byte[]> uncheckedDeltasSince(Replica replica, VersionVector seen) {
        return replica.parts().uncheckedDeltasSince(seen);
    }

    /** Like {@link Replica#messagesSince}, without descriptions of classes, for a log that has one description for all its messages. */
    public static Iterator<byte[]> uncheckedMessagesSince(Replica replica, VersionVector seen) {
        return replica.parts().uncheckedMessagesSince(seen);
    }

    /**
     * Refuses an export that has a value which some classes would read wrongly.
     *
     * @param settings a new builder with the codec and the types of the importer
     * @throws org.crdt4j.error.IncompatibleTypeException if it has such a value
     */
    public static void checkImport(Path file, ClassLayouts classes, ReplicaBuilder settings) {
        ClassCheck.checkImport(ExchangeFile.open(file), classes, settings.parts());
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
        return ClassCheck.firstAffecting(conflicts, settings.parts(), messages);
    }
}
