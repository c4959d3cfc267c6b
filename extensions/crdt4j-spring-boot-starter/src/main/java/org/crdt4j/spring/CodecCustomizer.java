// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.codec.Codec;

/** A bean that registers classes which need more than a number, such as records with a {@link org.crdt4j.codec.ClassHistory}. */
@FunctionalInterface
public interface CodecCustomizer {

    /**
     * Changes the settings of the codec. The classes of {@code crdt4j.values} are registered already. Registering one of them
     * again with the same number, as with a history, replaces that registration.
     *
     * @param builder the codec before it is built
     */
    void customize(Codec.Builder builder);
}
