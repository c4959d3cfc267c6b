// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.portability;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.platform.VirtualMachine;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;

/** On Android, a plain class or an enum that a shrinker has changed is refused. The tests change the class files as R8 would. */
final class ShrunkClassesTest {

    static final class Customer {
        String city;
        String name;

        static Customer of(String city, String name) {
            Customer customer = new Customer();
            customer.city = city;
            customer.name = name;
            return customer;
        }
    }

    enum Colour {
        RED
    }

    /** Registers a plain class with the names of its fields, and stores an instance. */
    public static final class WithNames implements Supplier<byte[]> {
        @Override
        public byte[] get() {
            return bytesOf(Codec.builder()
                    .register(Customer.class, 100, ClassHistory.start("Customer.city", "Customer.name")));
        }
    }

    /** Registers a plain class without the names of its fields, and stores an instance. */
    public static final class WithoutNames implements Supplier<byte[]> {
        @Override
        public byte[] get() {
            return bytesOf(Codec.builder().register(Customer.class, 100));
        }
    }

    /** Registers an enum. */
    public static final class WithEnum implements Supplier<Codec> {
        @Override
        public Codec get() {
            return Codec.builder().register(Colour.class, 100).build();
        }
    }

    static byte[] bytesOf(Codec.Builder codec) {
        return codec.build().encode(WireFormat.value(), Customer.of("Oslo", "Ann"));
    }

    @Test
    void aKeptClassIsStoredAsOnAJvm() throws ReflectiveOperationException {
        assertArrayEquals(new WithoutNames().get(), (byte[]) onAndroid(WithNames.class, Customer.class, kept -> {}));
    }

    @Test
    void aPlainClassNeedsTheNamesOfItsFields() {
        assertRefused(
                WithoutNames.class,
                Customer.class,
                kept -> {},
                "ClassHistory.start(\"Customer.city\", \"Customer.name\")");
    }

    @Test
    void renamedFieldsAreRefused() {
        Consumer<ClassNode> rename =
                type -> type.fields.forEach(field -> field.name = field.name.equals("city") ? "b" : "a");
        assertRefused(WithNames.class, Customer.class, rename, "-keep class");
    }

    @Test
    void aRemovedFieldIsRefused() {
        assertRefused(WithNames.class, Customer.class, type -> type.fields.remove(0), "-keep class");
    }

    @Test
    void anEnumWithoutItsListOfConstantsIsRefused() {
        Consumer<ClassNode> shrink = type -> type.methods.removeIf(method -> method.name.equals("values"));
        assertRefused(WithEnum.class, Colour.class, shrink, "values() is missing");
    }

    private static void assertRefused(Class<?> program, Class<?> changed, Consumer<ClassNode> change, String advice) {
        String message = assertThrows(IllegalArgumentException.class, () -> onAndroid(program, changed, change))
                .getMessage();
        assertTrue(message.contains(advice), message);
    }

    private static Object onAndroid(Class<?> program, Class<?> changed, Consumer<ClassNode> change)
            throws ReflectiveOperationException {
        ClassLoader loader = new ChangingLoader(
                Map.of(changed.getName(), change, VirtualMachine.class.getName(), ShrunkClassesTest::claimAndroid));
        return ((Supplier<?>)
                        loader.loadClass(program.getName()).getConstructor().newInstance())
                .get();
    }

    private static void claimAndroid(ClassNode virtualMachine) {
        virtualMachine.methods.stream()
                .filter(method -> method.name.equals("isAndroid"))
                .forEach(method -> {
                    method.instructions.clear();
                    method.instructions.add(new InsnNode(Opcodes.ICONST_1));
                    method.instructions.add(new InsnNode(Opcodes.IRETURN));
                });
    }

    /** Loads its own copies of this project's classes, and changes some of them. */
    private static final class ChangingLoader extends ClassLoader {

        private final Map<String, Consumer<ClassNode>> changes;

        ChangingLoader(Map<String, Consumer<ClassNode>> changes) {
            super(ChangingLoader.class.getClassLoader());
            this.changes = changes;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.crdt4j.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = Objects.requireNonNull(in, name).readAllBytes();
                if (changes.containsKey(name)) {
                    ClassNode node = new ClassNode();
                    new ClassReader(bytes).accept(node, ClassReader.SKIP_DEBUG);
                    changes.get(name).accept(node);
                    ClassWriter writer = new ClassWriter(0);
                    node.accept(writer);
                    bytes = writer.toByteArray();
                }
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException failure) {
                throw new ClassNotFoundException(name, failure);
            }
        }
    }
}
