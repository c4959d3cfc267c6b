// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.portability;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Finds what one class file uses and Android lacks: types, also in descriptors, members, and upcasts to a type that is no supertype there. */
final class ClassScan {

    private static final Pattern LAMBDA = Pattern.compile("^lambda\\$(.*)\\$\\d+$");
    private static final Pattern UNICODE_PROPERTY = Pattern.compile("\\\\[pP]\\{Is");

    private final AndroidApi api;
    private final ClassNode node = new ClassNode();
    private final Set<Finding> findings = new LinkedHashSet<>();
    private String member = "";

    private ClassScan(AndroidApi api) {
        this.api = api;
    }

    static Set<Finding> of(byte[] classFile, AndroidApi api) {
        ClassScan scan = new ClassScan(api);
        new ClassReader(classFile).accept(scan.node, ClassReader.EXPAND_FRAMES | ClassReader.SKIP_DEBUG);
        scan.declarations();
        return scan.findings;
    }

    private void declarations() {
        type(node.superName);
        node.interfaces.forEach(this::type);
        node.fields.forEach(field -> {
            member = "#" + field.name;
            type(Type.getType(field.desc));
        });
        node.methods.forEach(this::method);
    }

    private void method(MethodNode method) {
        member = "#" + LAMBDA.matcher(method.name).replaceFirst("$1");
        type(Type.getType(method.desc));
        method.exceptions.forEach(this::type);
        method.tryCatchBlocks.stream().filter(block -> block.type != null).forEach(block -> type(block.type));
        AnalyzerAdapter frame = new AnalyzerAdapter(node.name, method.access, method.name, method.desc, null);
        for (AbstractInsnNode instruction : method.instructions) {
            references(instruction);
            if (frame.stack != null) {
                upcasts(instruction, frame.stack, Type.getReturnType(method.desc));
            }
            instruction.accept(frame);
        }
    }

    private void references(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            member(call.owner, call.name, call.desc);
        } else if (instruction instanceof FieldInsnNode field) {
            member(field.owner, field.name, field.desc);
        } else if (instruction instanceof TypeInsnNode named) {
            type(named.desc);
        } else if (instruction instanceof MultiANewArrayInsnNode array) {
            type(array.desc);
        } else if (instruction instanceof LdcInsnNode load) {
            constant(load.cst);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) { // D8 replaces the bootstrap method
            type(Type.getType(dynamic.desc));
            List.of(dynamic.bsmArgs).forEach(this::constant);
        } else if (instruction instanceof FrameNode frame) {
            frame.local.stream().filter(String.class::isInstance).forEach(local -> type((String) local));
        }
    }

    private void constant(Object constant) {
        if (constant instanceof Type type) {
            type(type);
        } else if (constant instanceof Handle handle) {
            member(handle.getOwner(), handle.getName(), handle.getDesc());
        } else if (constant instanceof String text
                && UNICODE_PROPERTY.matcher(text).find()) {
            report("a regular expression with \\p{Is...}");
        }
    }

    private void member(String owner, String name, String descriptor) {
        boolean typesExist = type(owner) && type(Type.getType(descriptor));
        boolean isPolymorphic = owner.equals("java/lang/invoke/MethodHandle") && name.matches("invoke(Exact)?");
        String signature = descriptor.startsWith("(") ? descriptor : "#" + descriptor;
        if (typesExist && !isPolymorphic && !owner.startsWith("[") && !api.hasMember(owner, name, signature)) {
            report(owner + "." + name + signature);
        }
    }

    private boolean type(String name) {
        return type(Type.getObjectType(name));
    }

    /** Returns whether Android has a type, or all types of a method. */
    private boolean type(Type type) {
        if (type.getSort() == Type.ARRAY) {
            return type(type.getElementType());
        } else if (type.getSort() == Type.METHOD) {
            boolean allExist = type(type.getReturnType());
            for (Type parameter : type.getArgumentTypes()) {
                allExist &= type(parameter);
            }
            return allExist;
        } else if (type.getSort() == Type.OBJECT && !api.hasType(type.getInternalName())) {
            report(type.getInternalName());
            return false;
        }
        return true;
    }

    /* An upcast is no instruction. It shows where a value is passed, stored or returned as another type. */
    private void upcasts(AbstractInsnNode instruction, List<Object> stack, Type returned) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            int receiver = arguments(call.desc, stack) - 1;
            if (opcode != Opcodes.INVOKESTATIC) {
                upcast(stack.get(receiver), Type.getObjectType(call.owner));
            }
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            arguments(dynamic.desc, stack);
        } else if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
            upcast(stack.get(stack.size() - 1), Type.getType(((FieldInsnNode) instruction).desc));
        } else if (opcode == Opcodes.ARETURN) {
            upcast(stack.get(stack.size() - 1), returned);
        }
    }

    /** Checks the arguments of a call, and returns the position of the first one on the stack. */
    private int arguments(String descriptor, List<Object> stack) {
        Type[] parameters = Type.getArgumentTypes(descriptor);
        int position = stack.size();
        for (int index = parameters.length - 1; index >= 0; index--) {
            position -= parameters[index].getSize();
            upcast(stack.get(position), parameters[index]);
        }
        return position;
    }

    private void upcast(Object value, Type wanted) {
        if (value instanceof String actual && !actual.startsWith("[") && wanted.getSort() == Type.OBJECT) {
            String supertype = wanted.getInternalName();
            if (AndroidApi.isOfPlatform(supertype)
                    && !supertype.equals("java/lang/Object")
                    && api.hasType(actual)
                    && api.hasType(supertype)
                    && !api.isSubtype(actual, supertype)
                    && isSubtypeHere(actual, supertype)) {
                report(actual + " as " + supertype);
            }
        }
    }

    /* Where two branches meet, a class file may know less about a value than the source did. */
    private static boolean isSubtypeHere(String type, String supertype) {
        try {
            return load(supertype).isAssignableFrom(load(type));
        } catch (ClassNotFoundException | NoClassDefFoundError ofOptionalLibrary) {
            return false;
        }
    }

    private static Class<?> load(String type) throws ClassNotFoundException {
        return Class.forName(type.replace('/', '.'), false, ClassScan.class.getClassLoader());
    }

    private void report(String missing) {
        findings.add(new Finding(node.name.replace('/', '.') + member, missing.replace('/', '.')));
    }
}
