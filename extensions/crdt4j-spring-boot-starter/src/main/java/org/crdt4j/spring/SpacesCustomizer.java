// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.spaces.SpacesBuilder;

/** A bean that sets what the properties do not have, such as types of your own or what happens with lost changes. */
@FunctionalInterface
public interface SpacesCustomizer {

    /**
     * Changes the settings of the spaces.
     *
     * @param builder the spaces before they are opened, with the store and the settings of the properties
     */
    void customize(SpacesBuilder builder);
}
