// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.security.Principal;
import java.util.Collection;

/**
 * Says which spaces a user has. With a bean of this type, the devices of the user follow that list. Call {@code spacesChanged} on the bean
 * {@link org.crdt4j.spaces.SpaceEndpoint} after a change of the list is committed.
 */
@FunctionalInterface
public interface UserSpaces {

    /**
     * Returns the names of the spaces of a user. It is called from several threads, and may block. If it throws, the devices keep their list.
     *
     * @param user the user that {@link SpaceAccess} has authenticated
     */
    Collection<String> of(Principal user);
}
