// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An encoded delta and an encoded operation describe their registered classes, and an application may keep them in a queue or a table. {@link
 * #main} wrote both with the jars of a release; never change the files or the records.
 */
@ParameterizedClass
@EnumSource(value = ReleasedVersion.class, from = "V3_0_0")
final class StoredEncodingsTest {

    record Member(String name, String phone) {}

    record Declared(String name, String mobile) {}

    record Swapped(String phone, String name) {}

    private static final Codec FIRST =
            Codec.builder().register(Member.class, 100).build();
    private static final Member ANN = new Member("Ann", "555");

    @Parameter
    ReleasedVersion release;

    @TempDir
    Path directory;

    public static void main(String[] arguments) throws IOException {
        var delta = new AddWinsSet<Object>().add(ANN);
        Files.write(Path.of(arguments[0], "delta"), FIRST.encode(AddWinsSet.type(), delta));
        var operations = new OpReplica<>(OpAddWinsSet.type(), FIRST);
        Files.write(Path.of(arguments[0], "operation"), operations.encode(operations.update(set -> set.add(ANN))));
    }

    @BeforeEach
    void unpack() throws IOException {
        Recordings.unzip(release + "-encodings.zip", directory);
    }

    @Test
    void sameClass_readsBoth() throws IOException {
        assertEquals(Set.of(ANN), afterTheDelta(FIRST));
        assertEquals(Set.of(ANN), afterTheOperation(FIRST));
    }

    @Test
    void classWithADeclaredRename_readsBoth() throws IOException {
        ClassHistory history = ClassHistory.start("name", "phone").renamed("phone", "mobile");
        Codec declared = Codec.builder().register(Declared.class, 100, history).build();

        assertEquals(Set.of(new Declared("Ann", "555")), afterTheDelta(declared));
        assertEquals(Set.of(new Declared("Ann", "555")), afterTheOperation(declared));
    }

    @Test
    void classWithSwappedComponents_isRefused() {
        Codec swapped = Codec.builder().register(Swapped.class, 100).build();

        assertThrows(IncompatibleTypeException.class, () -> afterTheDelta(swapped));
        assertThrows(IncompatibleTypeException.class, () -> afterTheOperation(swapped));
    }

    private Set<Object> afterTheDelta(Codec codec) throws IOException {
        AddWinsSet<Object> set = new AddWinsSet<>();
        set.join(codec.decode(AddWinsSet.type(), Files.readAllBytes(directory.resolve("delta"))));
        return set.value();
    }

    private Set<Object> afterTheOperation(Codec codec) throws IOException {
        var operations = new OpReplica<>(OpAddWinsSet.type(), codec);
        operations.receiveEncoded(Files.readAllBytes(directory.resolve("operation")));
        return operations.object().value();
    }
}
