// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.function.Supplier;

/** The programs that use spaces or Yjs documents. */
final class SameBehaviourOfExtensionsTest extends SameBehaviour {
    @Override
    List<Supplier<Stories>> stories() {
        return List.of(SpaceStories::new, YjsStories::new);
    }
}
