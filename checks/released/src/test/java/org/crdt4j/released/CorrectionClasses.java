// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.lang.reflect.Constructor;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the classes that {@code differences.txt} names. Each states one way in which today's results differ from those of the last release.
 * Its name ends in {@code Correction}, and no other code refers to it, so that {@code .ci/release record} can delete it.
 */
public final class CorrectionClasses {

    private CorrectionClasses() {}

    /** {@return an instance of each named class in the package of an interface, by its name} */
    public static <T> Map<String, T> named(Set<String> names, Class<T> face) {
        Map<String, T> corrections = new TreeMap<>();
        for (String name : names) {
            if (!name.endsWith("Correction")) {
                throw new AssertionError("differences.txt names \"" + name + "\", which does not end in Correction.");
            }
            try {
                Constructor<? extends T> constructor = Class.forName(face.getPackageName() + "." + name)
                        .asSubclass(face)
                        .getDeclaredConstructor();
                constructor.setAccessible(true);
                corrections.put(name, constructor.newInstance());
            } catch (ReflectiveOperationException failure) {
                throw new LinkageError(face.getPackageName() + " lacks the listed class " + name + ".", failure);
            }
        }
        return corrections;
    }
}
