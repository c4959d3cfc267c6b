// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.house;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.LocationProvider;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the package of a test of house rules, with all packages below it. Given the name of a package, ArchUnit would list the entries of each jar
 * on the class path and of the JDK, which takes seconds.
 */
public final class OwnPackage implements LocationProvider {

    @Override
    public Set<Location> get(Class<?> test) {
        return test.getClassLoader()
                .resources(test.getPackageName().replace('.', '/'))
                .map(Location::of)
                .collect(Collectors.toSet());
    }
}
